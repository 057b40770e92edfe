package program

// processSlipped are what our exercises provoke, and results of functions.
var processSlipped = []slipped{
	{`func f(env sim.Env) bool {
	return env.ID == 0
}`,
		`invalid operation: env.ID == 0 (mismatched types func() sim.ID and untyped int)`,
		"call it with parentheses: `env.ID() == 0`"},
	{`func f(env sim.Env) {
	for _, peer := range env.Peers {
		env.Send(peer, 1)
	}
}`,
		`cannot range over env.Peers (value of type func() []sim.ID): func must be func(yield func(...) bool): wrong argument count`,
		"call it with parentheses: `range env.Peers()`"},
	{`func f(env sim.Env) {
	env.Send(env.Peers(), 1)
}`,
		`cannot use env.Peers() (value of type []sim.ID) as sim.ID value in argument to env.Send`,
		"send to all of them with `sim.Broadcast(env, 1)`"},
	{`func f(env sim.Env) {
	env.send(1, 2)
}`,
		`env.send undefined (type sim.Env has no field or method send, but does have method Send)`,
		"write `env.Send`"},
	{`func f(env sim.Env) {
	env.Send("hello")
}`,
		`not enough arguments in call to env.Send; have (string); want (sim.ID, any)`,
		"`env.Send` takes `(sim.ID, any)`"},
	{`func f(env sim.Env) {
	fmt.Println(env.ID(3))
}`,
		`too many arguments in call to env.ID; have (number); want ()`,
		"pass it nothing: `env.ID()`"},
	{`func f(env sim.Env) {
	end := env.Disk().Bounds("log")
	fmt.Println(end)
}`,
		`assignment mismatch: 1 variable but env.Disk().Bounds returns 2 values`,
		"take both values, with `_` for the one that you do not need: `end, _ := env.Disk().Bounds(\"log\")` or `_, end := env.Disk().Bounds(\"log\")`"},
	{`func f(env sim.Env) {
	time := env.Now()
	env.SetTimer("retry", time+time.Second)
}`,
		`time.Second undefined (type time.Duration has no field or method Second)`,
		"your variable `time` hides the package: give it another name"},
	{`%%
len := 3
fmt.Println(len("Ann"))`,
		`invalid operation: cannot call len (variable of type int): int is not a function`,
		"your variable `len` hides Go's own `len`: give it another name"},
	{`type Number struct{ N int }

func f(message any) int {
	return message.N
}`,
		`message.N undefined (type any has no field or method N)`,
		"state its type first: `message.(Number).N`"},
	{`type Number struct{ N int }

func f(message any) int {
	return message.Number.N
}`,
		`message.Number undefined (type any has no field or method Number)`,
		"put the type in parentheses: `message.(Number)`"},
	{`func f(message any) int {
	return message.Count
}`,
		`message.Count undefined (type any has no field or method Count)`,
		"state its type first, as in `message.(T).Count`, where `T` is the name of that type"},
	{`func f(message any) int {
	return message
}`,
		`cannot use message (variable of interface type any) as int value in return statement: need type assertion`,
		"state its type first: `message.(int)`"},
	{`func f(message any) int {
	return message + 1
}`,
		`invalid operation: message + 1 (mismatched types any and untyped int)`,
		"state its type first: `message.(int) + 1`"},
	{`type Number struct{ N int }

func f(message any) bool {
	return message == Number
}`,
		`Number (type) is not an expression`,
		"check the type with `_, ok := message.(Number)`, or with `switch m := message.(type) {`"},
	{`func f(message any) {
	switch message.(type) {
	case sim.ID:
		fmt.Println(message.N)
	}
}`,
		`message.N undefined (type any has no field or method N)`,
		"give the value a name in the switch: `switch m := message.(type) {`, then `m.N`"},
	{`type Server struct{}

func (s *Server) Start(env sim.Env)                              {}
func (s *Server) Receive(env sim.Env, from sim.ID, message any) {}
func (s *Server) Timer(env sim.Env, name string)                {}
%%
sim.Run(Server{})`,
		`cannot use Server{} (value of struct type Server) as sim.Node value in argument to sim.Run: Server does not implement sim.Node (method Receive has pointer receiver)`,
		"pass a pointer, so that its methods can change it: `&Server{}`"},
	{`type Server struct{}

func (s *Server) Start(env sim.Env)                              {}
func (s *Server) Receive(env sim.Env, from sim.ID, message any) {}
%%
sim.Run(&Server{})`,
		`cannot use &Server{} (value of type *Server) as sim.Node value in argument to sim.Run: *Server does not implement sim.Node (missing method Timer)`,
		"write the method, or run the cell that has it: `func (s *Server) Timer(env sim.Env, name string)`"},
	{`type Server struct{}

func (s *Server) Start()                                        {}
func (s *Server) Receive(env sim.Env, from sim.ID, message any) {}
func (s *Server) Timer(env sim.Env, name string)                {}
%%
sim.Run(&Server{})`,
		`cannot use &Server{} (value of type *Server) as sim.Node value in argument to sim.Run: *Server does not implement sim.Node (wrong type for method Start); have Start(); want Start(sim.Env)`,
		"start the method with `func (s *Server) Start(env sim.Env)`"},
	{`type Peer struct{ Heard int }
%%
fmt.Println(Peer{heard: 3})`,
		`unknown field heard in struct literal of type Peer, but does have Heard`,
		"write `Heard`"},
	{`func f(x int) int {
	if x > 2 {
		return 1
	}
}`,
		`missing return`,
		"every path through the function must end with `return` and a value"},
	{`func f(x int) {
	return x
}`,
		`too many return values; have (int); want ()`,
		"name the result's type in the function's first line: `func f(x int) int {`"},
	{`func f() (int, bool) {
	return 3
}`,
		`not enough return values; have (number); want (int, bool)`,
		"return what the function's first line declares: `(int, bool)`"},
	{`type Server struct{}

func (s *Server) Timer(env sim.Env, name string) {
	return 3
}`,
		`too many return values; have (number); want ()`,
		"`Timer` returns nothing: pass the value to `env.Send` or `env.Output`, and write `return` alone"},
	{`func f() {}
%%
x := f()`,
		`f() (no value) used as value`,
		"`f()` returns nothing: call it on its own line"},
	{`%%
leader := nil`,
		`use of untyped nil in assignment`,
		"`nil` has no type of its own: write `var leader`, followed by the type"},
	{`%%
try:
	fmt.Println()`,
		`label try declared and not used`,
		"Go has no exceptions: a function returns an `error`, and the caller checks `if err != nil { … }`"},
}

// clearAlready are cells that need no cure: Go is clear, or has nothing to say.
var clearAlready = []slipped{
	{`%%
fmt.println()`,
		`undefined: fmt.println (but have Println)`,
		""},
	{`%%
fmt.Println(total)`,
		`undefined: total`,
		""},
	{`%%
a, b := 1`,
		`assignment mismatch: 2 variables but 1 value`,
		""},
	{`func f() {}

func f() {}`,
		`f redeclared in this block`,
		""},
	{`%%
break`,
		`break not in for, switch, or select statement`,
		""},
	{`%%
fmt.Println(“hello”)`,
		`curly quotation mark '“' (use neutral '"')`,
		""},
	{`%%
x := 3 +`,
		`expected operand, found '}'`,
		""},
	{`%%
var x int = "three"`,
		`cannot use "three" as int value in variable declaration`,
		""},
	{`%%
fmt.Println("hello")`,
		"",
		""},
	{`type Number struct{ N int }

type Counter struct{ sum int }

func (c *Counter) Start(env sim.Env) { env.SetTimer("retry", 200*time.Millisecond) }

func (c *Counter) Receive(env sim.Env, from sim.ID, message any) {
	c.sum += message.(Number).N
	env.Send(from, Number{c.sum})
}

func (c *Counter) Timer(env sim.Env, name string) {}

%%
sim.Run(&Counter{})`,
		"",
		""},
	{`%%
for i, word := range strings.Fields("one two") {
	fmt.Println(i, word, math.Sqrt(float64(i)))
}`,
		"",
		""},
}
