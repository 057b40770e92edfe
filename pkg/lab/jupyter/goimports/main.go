// Command goimports does nothing.
//
// Deprecated: the kernel finds what a cell imports by itself.
package main

func main() {}
