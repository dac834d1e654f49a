package main

import (
	"encoding/json"
	"log"
)

type status struct {
	role              string
	term, commitIndex int
}

// report prints the state for Schism if it has changed, with only the changed end of the log. The
// caller holds r.mu.
func (r *Raft) report() {
	now := status{r.role, r.term, r.commitIndex}
	if now == r.reported && r.changedFrom == 0 {
		return
	}
	fields := Fields{"role": r.role, "term": r.term, "commitIndex": r.commitIndex}
	if r.changedFrom > 0 {
		fields["logFrom"], fields["log"] = r.changedFrom, r.log[r.changedFrom:]
	}
	line, _ := json.Marshal(fields)
	log.Printf("schism: %s", line)
	r.reported, r.changedFrom = now, 0
}

// replaceFrom is the only way in which the log changes.
func (r *Raft) replaceFrom(index int, entries ...Entry) {
	r.log = append(r.log[:index], entries...)
	if r.changedFrom == 0 || index < r.changedFrom {
		r.changedFrom = index
	}
}
