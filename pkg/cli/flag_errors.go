package cli

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
)

// explainFlag adds the remedy to an error from parsing a command's flags.
func explainFlag(cmd *cobra.Command, err error) error {
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		return explainName(cmd, unknown)
	}
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		return explainValue(invalid)
	}
	return err
}

// explainName suggests the flag with the closest spelling, or else the command's help.
func explainName(cmd *cobra.Command, err *pflag.NotExistError) error {
	typed := err.GetSpecifiedName()
	if letters := err.GetSpecifiedShortnames(); letters != "" { // a name after a single dash
		typed, _, _ = strings.Cut(letters, "=")
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	})
	if meant := spelling.Closest(typed, names); meant != "" {
		return fmt.Errorf("%w (did you mean --%s?)", err, meant)
	}
	return fmt.Errorf("%w (--help lists the flags)", err)
}

// explainValue replaces Go's message about a flag's value with one that says what the flag takes.
func explainValue(err *pflag.InvalidValueError) error {
	var want string
	_, asInteger := strconv.ParseInt(err.GetValue(), 0, 64)
	switch kind := err.GetFlag().Value.Type(); {
	case kind == "duration":
		want = "a duration with a unit, such as 90s or 5m"
	case kind == "bool":
		want = "true or false"
	case kind == "float64":
		want = "a number, such as 0.5"
	case !strings.HasPrefix(strings.TrimPrefix(kind, "u"), "int"):
		return err
	case errors.Is(asInteger, strconv.ErrRange):
		want = "a number with fewer digits"
	case strings.HasPrefix(kind, "uint"):
		want = "a whole number that is not negative"
	default:
		want = "a whole number"
	}
	return fmt.Errorf("--%s is %q, but must be %s", err.GetFlag().Name, err.GetValue(), want)
}
