//go:build !windows

package cli

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const realnetPackage = setup.Module + "/pkg/realnet"

func clusterOfExercise(cmd *cobra.Command, args []string, role string, protocolNames []string) error {
	h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	works := make([]work, len(args))
	for i, arg := range args {
		if works[i], err = meant(h, arg); err != nil {
			return fmt.Errorf("%w; cluster also takes a protocol (%s) or the folder of a Go package", err, strings.Join(protocolNames, ", "))
		}
		fmt.Fprint(cmd.ErrOrStderr(), overlookedNotebook(arg, works[i]))
		if works[i].Name != works[0].Name {
			return fmt.Errorf("%s is exercise %s, but %s is %s: give notebooks of one exercise", args[0], works[0].Name, arg, works[i].Name)
		}
	}
	nodes, _ := cmd.Flags().GetInt("nodes") // newCluster has defined it
	if nodes = cmp.Or(nodes, max(works[0].Cluster.Servers, len(works))); nodes < len(works) && len(works) > 1 {
		return fmt.Errorf("--nodes %d is too low for %d notebooks: raise --nodes, or leave it out", nodes, len(works))
	}
	temp, err := scratch.Dir("", "faultline-node")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	programs := make([]string, len(works))
	for i, w := range works {
		files, err := clusterProgram(w, role, nodes, cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		programs[i] = filepath.Join(temp, fmt.Sprint("node", i))
		var paths []string
		for j, code := range files {
			paths = append(paths, fmt.Sprintf("%s-%d.go", programs[i], j))
			if err := os.WriteFile(paths[j], code, 0o600); err != nil {
				return err
			}
		}
		if len(works) == 1 {
			fmt.Fprintln(cmd.ErrOrStderr(), "Compiling the node.")
		} else {
			fmt.Fprintf(cmd.ErrOrStderr(), "Compiling %s for n%d.\n", args[i], i)
		}
		if err := buildNode(cmd, h.Root, programs[i], paths...); err != nil {
			return err
		}
	}
	return runCluster(cmd, works[0].Name, programs...)
}

// overlookedNotebook returns a note if the name of an exercise has led to another notebook than
// the one in the working folder, and otherwise "".
func overlookedNotebook(arg string, w work) string {
	local := w.Name + release.NotebookFile
	here, err := os.Stat(local)
	if err != nil || arg == w.path {
		return ""
	}
	if launched, err := os.Stat(w.path); err == nil && os.SameFile(here, launched) {
		return ""
	}
	return fmt.Sprintf("%s stands for %s.\nTo launch the notebook in this folder instead, give its file name: %s cluster %s\n",
		arg, fromHere(w.path), exercise.Program(), local)
}

// clusterProgram returns the files of a program that runs the notebook's node.
func clusterProgram(w work, role string, nodes int, stderr io.Writer) ([][]byte, error) {
	shape, e := w.Cluster, *w.Exercise
	if shape.ServerRole != "" {
		e.Roles = []string{shape.ServerRole, shape.ClientRole}
	}
	role, err := serverRole(&e, shape, role)
	if err != nil {
		return nil, err
	}
	n, err := notebook.Read(w.path)
	if err != nil {
		return nil, err
	}
	if filepath.Base(w.path) == w.Name+release.NotebookFile { // a classmate's notebook in this folder keeps its own ledger
		refreshCopies(n, filepath.Dir(w.path))
	}
	for _, note := range partNotes(n) {
		fmt.Fprintf(stderr, "%s: %s\n", fromHere(w.path), sandbox.Shown(note))
	}
	source, err := verdict.Extract(n, &e)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", w.path, err)
	}
	file, err := parser.ParseFile(token.NewFileSet(), "", source.Code, 0)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", w.path, err)
	}
	declared, handled := messageTypes(file)
	code := fmt.Appendf(source.Code, "\n//line cluster:1\nvar clusterDeclared, clusterHandled = []any{%s}, []any{%s}\n", zeroValues(declared), zeroValues(handled))
	main := fmt.Appendf(nil, clusterMain, setup.Module, nodes, shape.Clients, role, cmp.Or(shape.ClientRole, role), w.Package)
	return [][]byte{code, main}, nil
}

func serverRole(e *exercise.Exercise, shape exercise.Cluster, chosen string) (string, error) {
	roles := slices.DeleteFunc(slices.Clone(e.Roles), func(r string) bool { return r == shape.ClientRole })
	i := slices.IndexFunc(roles, func(r string) bool { return chosen == "" || strings.EqualFold(r, chosen) })
	switch {
	case len(roles) == 0:
		return "", fmt.Errorf("%s has no node to run, because it asks only for functions or answers: try an exercise such as 10a-raft-election", e.Name)
	case i < 0:
		return "", fmt.Errorf("%s has no server of type %q: choose from %s", e.Name, chosen, strings.Join(roles, ", "))
	}
	return roles[i], nil
}

// messageTypes returns the types that a file declares, and the named types that it tests for
// in type switches and assertions. Together they include every message that it can handle.
func messageTypes(file *ast.File) (declared, handled []string) {
	for _, d := range file.Decls {
		if d, ok := d.(*ast.GenDecl); ok && d.Tok == token.TYPE {
			for _, spec := range d.Specs {
				t := spec.(*ast.TypeSpec)
				if _, isInterface := t.Type.(*ast.InterfaceType); !isInterface && t.TypeParams == nil && t.Name.Name != "_" {
					declared = append(declared, t.Name.Name)
				}
			}
		}
	}
	var tested []ast.Expr
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.TypeAssertExpr:
			tested = append(tested, node.Type)
		case *ast.TypeSwitchStmt:
			for _, clause := range node.Body.List {
				tested = append(tested, clause.(*ast.CaseClause).List...)
			}
		}
	}
	for _, e := range tested {
		_, imported := e.(*ast.SelectorExpr)
		if name := types.ExprString(e); (imported || slices.Contains(declared, name)) && !slices.Contains(handled, name) {
			handled = append(handled, name)
		}
	}
	return declared, handled
}

func zeroValues(typeNames []string) (list string) {
	for _, name := range typeNames {
		list += "*new(" + name + "), "
	}
	return list
}

// clusterMain registers every type that can be a message, because the simulator needs no
// registration and so a notebook has none. Its names begin with "cluster", so that they do
// not collide with the student's.
const clusterMain = `package main

import (
	clusterExercise "%[6]s"
	clusterNet "%[1]s/pkg/realnet"
	clusterSim "%[1]s/pkg/sim"
)

func clusterRegister(values []any) (messages []any) {
	for _, v := range values {
		func() {
			defer func() { recover() }()
			clusterSim.Messages(v)
			messages = append(messages, v)
		}()
	}
	return messages
}

const clusterServers = %[2]d

func main() {
	clusterPartner, clusterMessages := clusterExercise.Exercise.Partners(clusterServers, %[4]q)
	clusterRegister(clusterDeclared)
	clusterNet.Main(func(clusterID clusterSim.ID) clusterSim.Node {
		if partner := clusterPartner(clusterID); partner != nil {
			return partner
		}
		if clusterID < clusterServers {
			return clusterExercise.Exercise.Host(clusterID, clusterServers, new(%[4]s))
		}
		return clusterExercise.Exercise.Host(clusterID, clusterServers, new(%[5]s))
	}, clusterNet.Options{Nodes: clusterServers, Clients: %[3]d, Messages: clusterRegister(append(clusterHandled, clusterMessages...))})
}
`
