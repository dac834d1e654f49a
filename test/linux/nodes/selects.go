// Waits for another goroutine in a busy select, and prints the number of rounds.
package main

import (
	"fmt"
	"os"
	"time"
)

var rounds int

func several(ready, never chan int) {
	for ; ; rounds++ {
		select {
		case <-ready:
			return
		case <-never:
		default:
		}
	}
}

// A closed channel is always ready, so this loop needs no default to be busy.
func closed(ready, other chan int) {
	for close(other); ; rounds++ {
		select {
		case <-ready:
			return
		case <-other:
		}
	}
}

func receive(ready, _ chan int) {
	for ; ; rounds++ {
		select {
		case <-ready:
			return
		default:
		}
	}
}

func send(ready, _ chan int) {
	for ; ; rounds++ {
		select {
		case ready <- 1:
			return
		default:
		}
	}
}

func main() {
	loops := map[string]func(_, _ chan int){"several": several, "closed": closed, "receive": receive, "send": send}
	ready := make(chan int)
	go func() {
		time.Sleep(5 * time.Millisecond)
		select {
		case ready <- 1:
		case <-ready:
		}
	}()
	loops[os.Args[1]](ready, make(chan int))
	fmt.Println(rounds, "rounds")
}
