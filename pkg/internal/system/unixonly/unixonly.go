// Package unixonly stops a build for Windows with one message that says what to do. The packages
// that rely on Unix processes import it there, so Go never reaches their undefined names.
package unixonly
