package program

// numbersSlipped are numbers and durations of different types.
var numbersSlipped = []slipped{
	{`func count(loss float64, seed uint64) {}
%%
loss, seed := 0, uint64(50)
count(loss, seed)`,
		`cannot use loss (variable of type int) as float64 value in argument to count`,
		"write `0.0` instead of `0` where you declare `loss`, or write `float64(loss)` here"},
	{`func f(n int) float64 {
	return math.Pow(0.5, n)
}`,
		`cannot use n (variable of type int) as float64 value in argument to math.Pow`,
		"convert it: `float64(n)`"},
	{`%%
n := 3
n = math.Floor(2.5)`,
		`cannot use math.Floor(2.5) (value of type float64) as int value in assignment`,
		"this drops the fraction: `int(math.Floor(2.5))`"},
	{`%%
n, x := 3, 0.5
fmt.Println(n * x)`,
		`invalid operation: n * x (mismatched types int and float64)`,
		"convert it: `float64(n) * x`"},
	{`%%
n, x := 3, 0.5
n += x`,
		`invalid operation: n += x (mismatched types int and float64)`,
		"write `3.0` instead of `3` where you declare `n`, so that it can hold a fraction"},
	{`func f(n int, x float64) {
	n += x
}`,
		`invalid operation: n += x (mismatched types int and float64)`,
		"this drops the fraction: `n += int(x)`"},
	{`func f(got, lost int) float64 {
	return got / (got + lost) * 100
}`,
		`cannot use got / (got + lost) * 100 (value of type int) as float64 value in return statement`,
		"convert before you divide, or the fraction is dropped: `float64(got) / (float64(got) + float64(lost)) * 100`"},
	{`%%
n := 3
fmt.Println(n * 0.5)`,
		`0.5 truncated to int`,
		"convert first: `float64(n) * 0.5`"},
	{`%%
n := 3
n = 0.5`,
		`cannot use 0.5 as int value in assignment (truncated)`,
		"`int` is for whole numbers: use a `float64`, or drop the fraction"},
	{`%%
n, seed := 3, uint64(4)
fmt.Println(seed == n)`,
		`invalid operation: seed == n (mismatched types uint64 and int)`,
		"convert it: `int(seed) == n`"},
	{`func f(env sim.Env, n int) {
	env.SetTimer("retry", n)
}`,
		`cannot use n (variable of type int) as time.Duration value in argument to env.SetTimer`,
		"give the unit, for example: `time.Duration(n)*time.Millisecond`"},
	{`func f(env sim.Env) {
	env.SetTimer("retry", 0.2)
}`,
		`cannot use 0.2 as time.Duration value in argument to env.SetTimer (truncated)`,
		"give a duration in whole units: `200*time.Millisecond`"},
	{`%%
fmt.Println(0.5 * time.Second)`,
		`0.5 truncated to int64`,
		"give a duration in whole units: `500*time.Millisecond`"},
	{`%%
n := 3
fmt.Println(n * time.Millisecond)`,
		`invalid operation: n * time.Millisecond (mismatched types int and time.Duration)`,
		"convert the number: `time.Duration(n) * time.Millisecond`"},
	{`%%
x := 1.5
fmt.Println(x * time.Second)`,
		`invalid operation: x * time.Second (mismatched types float64 and time.Duration)`,
		"convert to `float64` and back: `time.Duration(x * float64(time.Second))`"},
	{`%%
d := time.Second
fmt.Println(d * 0.5)`,
		`0.5 truncated to int64`,
		"for a duration, convert to `float64` and back: `time.Duration(float64(d) * 0.5)`"},
	{`%%
d, x := time.Second, 0.5
d *= x`,
		`invalid operation: d *= x (mismatched types time.Duration and float64)`,
		"convert to `float64` and back: `d = time.Duration(float64(d) * x)`"},
	{`%%
n := 3
fmt.Println(time.Second > n)`,
		`invalid operation: time.Second > n (mismatched types time.Duration and int)`,
		"give the unit, for example: `time.Second > time.Duration(n)*time.Millisecond`"},
	{`func f(d time.Duration) float64 {
	return d
}`,
		`cannot use d (variable of int64 type time.Duration) as float64 value in return statement`,
		"convert it to seconds: `d.Seconds()`"},
	{`func f(env sim.Env, n int) {
	env.Send(n, "hello")
}`,
		`cannot use n (variable of type int) as sim.ID value in argument to env.Send`,
		"convert it: `sim.ID(n)`"},
	{`func f(from sim.ID, n int) bool {
	return from == n
}`,
		`invalid operation: from == n (mismatched types sim.ID and int)`,
		"convert it: `int(from) == n`"},
}
