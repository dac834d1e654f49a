// Reports the state of a Raft server, as docs/your-raft.md describes. Copy `report`.
package main

import (
	"encoding/json"
	"log"
)

type Entry struct {
	Term    int    `json:"term"`
	Command string `json:"command"`
}

func report(role string, term, commitIndex int, entries []Entry, from int) {
	line, _ := json.Marshal(map[string]any{"role": role, "term": term, "commitIndex": commitIndex,
		"logFrom": from, "log": entries[from-1:]})
	log.Printf("schism: %s", line)
}

// An empty log, two entries, another second entry, and no change of the log.
func main() {
	report("follower", 0, 0, nil, 1)
	report("follower", 1, 0, []Entry{{1, "5"}, {1, "6"}}, 1)
	report("leader", 2, 1, []Entry{{1, "5"}, {2, "7"}}, 2)
	report("leader", 2, 2, []Entry{{1, "5"}, {2, "7"}}, 3)
}
