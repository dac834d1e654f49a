// Built into the scenario's server. With HISTORY set, it makes the calls of a library that installs
// a snapshot over a conflicting log, and then those that HISTORY names.
package main

import (
	"os"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

func init() {
	if os.Getenv("HISTORY") == "" {
		return
	}
	s := openStore()
	s.SetUint64([]byte(termKey), 3)
	s.StoreLogs([]*raft.Log{{Index: 1, Term: 1}, {Index: 2, Term: 2}, {Index: 3, Term: 2}})
	s.beginReports()
	calls := map[string]func(){
		"save":    func() { s.noteSnapshot(2, 3) },
		"discard": func() { s.DeleteRange(1, 3) },
		"compact": func() { s.DeleteRange(1, 2) },
		"confirm": func() { s.noteInstalled(2) },
		"append":  func() { s.StoreLog(&raft.Log{Index: max(2, must(s.LastIndex())) + 1, Term: 3}) },
	}
	for _, name := range strings.Fields("save " + os.Getenv("HISTORY")) {
		time.Sleep(10 * time.Millisecond)
		calls[name]()
	}
	time.Sleep(time.Hour)
}
