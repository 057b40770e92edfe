// Command wasm runs the kernels of all notebooks of a page. Its other half is
// pkg/internal/viewer/web/src/hosts/site/kernels.js, which offers the object "host".
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"syscall/js"

	"github.com/faultline-go/faultline/pkg/internal/site/kernel"
)

var host = js.Global().Get("host")

func main() {
	var index kernel.Index
	decode(host.Get("index"), &index)
	library := kernel.NewLibrary(index, load, "/src")
	kernels, interrupts := map[string]*kernel.Kernel{}, map[string]func(){}
	contexts := map[string]context.Context{} // shared by a kernel's requests until it is interrupted

	// handle(kernel, request, send): the last message that is sent is "reply".
	offer("handle", func(args []js.Value) {
		id := args[0].String()
		if kernels[id] == nil {
			kernels[id] = kernel.New(library, machine(index))
		}
		if contexts[id] == nil {
			contexts[id], interrupts[id] = context.WithCancel(context.Background())
		}
		go handle(contexts[id], kernels[id], args[1], func(kind string, content kernel.Content) { args[2].Invoke(kind, encode(content)) })
	})
	// interrupt(kernel, forGood)
	offer("interrupt", func(args []js.Value) {
		id := args[0].String()
		if interrupt := interrupts[id]; interrupt != nil {
			interrupt()
		}
		delete(contexts, id)
		delete(interrupts, id)
		if args[1].Truthy() {
			delete(kernels, id)
		}
	})
	host.Call("ready")
	select {}
}

func handle(ctx context.Context, k *kernel.Kernel, request js.Value, send kernel.Publish) {
	defer func() { // one notebook's trouble must not end the kernels of the others
		if p := recover(); p != nil {
			send("broken", kernel.Content{"why": fmt.Sprint(p)})
		}
	}()
	var r kernel.Request
	decode(request, &r)
	send("reply", k.Handle(ctx, r, send))
}

func machine(index kernel.Index) kernel.Machine {
	return func(ctx context.Context, p kernel.Process) (int, error) {
		// Without syscall/js a program cannot be told of its deadlock (wasm/process.js).
		source := bytes.Replace(p.Source, []byte("package main"), []byte(`package main; import _ "syscall/js"`), 1)
		compiler, linker, err := index.Needs(source)
		if err != nil {
			return 0, err
		}
		write := function(func(args []js.Value) {
			switch data := bytesOf(args[1]); args[0].Int() {
			case 1:
				_, _ = p.Stdout.Write(data)
			case 2:
				_, _ = p.Stderr.Write(data)
			default:
				p.Show(data)
			}
		})
		defer write.Release()
		abort := js.Global().Get("AbortController").New()
		defer context.AfterFunc(ctx, func() { abort.Call("abort") })()
		order := map[string]any{"cell": string(p.Source), "source": string(source), "compiler": compiler, "linker": linker, "args": p.Args, "env": p.Env, "ahead": p.Ahead}
		exit, err := await(host.Call("run", encode(order), write, abort.Get("signal")))
		if err != nil {
			return 0, err
		}
		return exit.Int(), nil
	}
}

func load(file string) ([]byte, error) {
	data, err := await(host.Call("load", file))
	if err != nil {
		return nil, err
	}
	return bytesOf(data), nil
}

func await(promise js.Value) (value js.Value, err error) {
	done := make(chan struct{})
	kept := function(func(args []js.Value) { value = args[0]; close(done) })
	defer kept.Release()
	broken := function(func(args []js.Value) { err = errors.New(args[0].Get("message").String()); close(done) })
	defer broken.Release()
	promise.Call("then", kept, broken)
	<-done
	return value, err
}

func offer(name string, f func(args []js.Value)) { host.Set(name, function(f)) }

func function(f func(args []js.Value)) js.Func {
	return js.FuncOf(func(_ js.Value, args []js.Value) any { f(args); return nil })
}

func bytesOf(array js.Value) []byte {
	data := make([]byte, array.Length())
	js.CopyBytesToGo(data, array)
	return data
}

func encode(value any) js.Value {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return js.Global().Get("JSON").Call("parse", string(text))
}

func decode(value js.Value, into any) {
	if err := json.Unmarshal([]byte(js.Global().Get("JSON").Call("stringify", value).String()), into); err != nil {
		panic(err)
	}
}
