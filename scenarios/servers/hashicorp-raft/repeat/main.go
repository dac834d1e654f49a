// Repeats a bug of HashiCorp's Raft without Schism, through the library's public API.
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go build && ./repeat NAME
//
// Exit code: 1 if the bug showed, 0 if not, 2 if it could not be tried, which is also that of a panic.
// `go run` would turn 2 into 1.
package main

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// Each returns whether the bug showed.
var bugs = map[string]func(a, b, c *member) bool{
	// The old leader keeps entries that the snapshot contradicts, and so refuses all that follow it.
	"snapshot-loop": func(a, b, c *member) bool {
		isolated.Store(a)
		a.write("lost", 9)
		next := leader(b, c)
		check(next.write("x", 6))
		check(next.Snapshot().Error())
		check(next.write("y", 1))
		healAndShow("all should have y")
		return !a.hasApplied("y")
	},
	// Only c can win, with the vote of a. But a refuses, because its last entry demotes c.
	"refused-vote": func(a, b, c *member) bool {
		isolated.Store(a)
		a.DemoteVoter(c.id, 0, 0).Error()
		if leader(b, c) == c {
			check(c.LeadershipTransferToServer(b.id, b.address).Error())
			leader(b)
		}
		b.DemoteVoter(b.id, 0, 0).Error()
		time.Sleep(10 * time.Second) // until b has stopped resending its entries
		healAndShow("one should lead")
		return !slices.ContainsFunc(members, func(m *member) bool { return m.State() == raft.Leader })
	},
	// After a refusal nobody reads the pipeline's replies, and one more request blocks it for good.
	// That is a race, so there are several attempts.
	"stuck-pipeline": func(a, b, c *member) bool {
		for range 10 {
			b.failsNextWrite.Store(true)
			for range 3 {
				check(a.write("x", 1))
			}
			time.Sleep(time.Second)
		}
		check(a.write("y", 1))
		healAndShow("all should have y")
		return !b.hasApplied("y")
	},
}

func main() {
	if len(os.Args) != 2 || bugs[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "name one of", slices.Sorted(maps.Keys(bugs)))
		os.Exit(2)
	}
	if bugs[os.Args[1]](start()) {
		fmt.Println("The bug showed.")
		os.Exit(1)
	}
	fmt.Println("The bug did not show.")
}
