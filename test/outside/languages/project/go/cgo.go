//go:build cgo

package main

// #include <stdlib.h>
import "C"

// With cgo, the executable is dynamic and its threads come from pthread_create.
func checked(value int) int { return int(C.abs(C.int(value))) }
