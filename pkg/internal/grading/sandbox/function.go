package sandbox

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/lab/linked/guest"
)

// Codes are the submission's functions. Those of one run share an instance.
func (p *Program) Codes(functions []exercise.Function) exercise.Codes {
	codes := exercise.Codes{}
	for _, f := range functions {
		codes[f.Name] = func(in []byte) ([]byte, error) { return p.compute(f.Name, in) }
	}
	return codes
}

// compute calls a function of the guest.
func (p *Program) compute(name string, in []byte) ([]byte, error) {
	ctx, h := context.Background(), happening{kind: guest.EventCall, what: name}
	p.box.enter(0, name, happening{}, 0)
	defer p.box.leave()
	if p.run.functions == nil {
		inst, err := p.take()
		p.run.functions = inst
		if err != nil {
			return nil, p.broke(name, err, inst)
		}
	}
	p.box.now(h)
	packed, err := p.run.functions.apply(ctx, guest.AppendText(guest.AppendText(nil, name), in))
	if err != nil {
		return nil, p.broke(name, err, p.run.functions)
	}
	return answer(name, packed)
}

func (p *Program) broke(name string, err error, i *instance) error {
	p.departed = true
	what, hint := departure(err, i)
	return exercise.Failure{Message: name + " " + what + ".", Hint: hint}
}

// answer unpacks what a function handed out.
func answer(name string, packed []byte) ([]byte, error) {
	in := &guest.Cutter{Data: packed}
	switch op, said := guest.Op(in.Byte()), in.Bytes(); {
	case in.Err != nil:
	case op == guest.OpResult:
		return said, nil
	case op == guest.OpPanic && string(said) == exercise.NotImplemented:
		return nil, wording.UnfinishedIn(exercise.ErrNotImplemented, name, functionsIn(in.Bytes()))
	case op == guest.OpPanic:
		return nil, exercise.Failure{Message: name + " " + wording.Panicked + ": " + text(clip(said)) + callsIn(in.Bytes()) + "."}
	case op == guest.OpMisuse:
		return nil, exercise.Failure{Message: name + " " + strings.TrimSuffix(text(clip(said)), ".") + "."}
	default:
		in.Err = errors.New("it is not a result")
	}
	return nil, exercise.Failure{Message: fmt.Sprintf("%s returned a result that cannot be read: %v.", name, in.Err)}
}
