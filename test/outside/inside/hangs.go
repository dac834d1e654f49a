// Counts to three, and then waits for a lock that it holds.
package main

import (
	"sync"
	"time"
)

var rounds int
var lock sync.Mutex

//go:noinline
func lockTwice() {
	lock.Lock()
	lock.Lock()
}

func main() {
	for ; rounds < 3; rounds++ {
		time.Sleep(100 * time.Millisecond)
	}
	go lockTwice()
	time.Sleep(time.Hour)
}
