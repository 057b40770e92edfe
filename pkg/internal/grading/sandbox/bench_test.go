package sandbox

import "testing"

func BenchmarkInstance(b *testing.B) {
	w := workshop(b)
	wasm, err := w.Build(b.Context(), Source{Code: []byte(tallyNode), Roles: tally.Roles, Package: "github.com/faultline-go/faultline/pkg/exercise/exactlyonce"})
	if err != nil {
		b.Fatal(err)
	}
	p, err := Load(b.Context(), wasm, w.Compiled())
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		i, err := p.take()
		if err != nil {
			b.Fatal(err)
		}
		p.give(b.Context(), i)
	}
}
