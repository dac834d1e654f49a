// The storage that the library requires from its user: the log, a snapshot, and the state machine.
package main

import (
	"cmp"
	"encoding/json"
	"math"
	"schism"
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

type command struct {
	Type             string
	Key              string          `json:",omitempty"`
	Value            json.RawMessage `json:",omitempty"`
	Add, Remove, To  string          `json:",omitempty"`
	Client, Sequence uint32
}

// The state machine: registers, and the last write of each client, so that a retry has no effect.
type registers struct {
	Values  map[string]json.RawMessage
	LastPut map[uint32]uint32
}

var (
	storage       = raft.NewMemoryStorage()
	hardState     pb.HardState
	configuration pb.ConfState
	machine       registers
	applied       uint64
	// The highest commit index that is durable, or follows from durable state.
	committed uint64
)

// A disk record reuses Message, whose fields hold hard state, entries and an optional snapshot.
func write(entries []pb.Entry, snapshot pb.Snapshot, flags uint32) uint32 {
	record := pb.Message{Entries: entries, Snapshot: snapshot}
	record.Term, record.To, record.Commit = hardState.Term, hardState.Vote, hardState.Commit
	bytes := must(record.Marshal())
	// The length prefix reveals a record that a crash has truncated.
	return schism.Write(append([]byte(strconv.Itoa(len(bytes))+" "), bytes...), flags|schism.Background)
}

func load(id, members uint32) {
	machine = registers{map[string]json.RawMessage{}, map[uint32]uint32{}}
	records := schism.Records()
	// Initial members start with a snapshot that lists them. Later members receive a snapshot.
	if id <= members {
		var first pb.Snapshot
		for member := range members {
			first.Metadata.ConfState.Voters = append(first.Metadata.ConfState.Voters, uint64(member+1))
		}
		first.Data, first.Metadata.Index, first.Metadata.Term = must(json.Marshal(machine)), 1, 1
		hardState = pb.HardState{Term: 1, Commit: 1}
		install(first)
	}
	for _, bytes := range records {
		space := slices.Index(bytes, ' ')
		if space < 0 || string(bytes[:space]) != strconv.Itoa(len(bytes)-space-1) {
			continue
		}
		var record pb.Message
		check(record.Unmarshal(bytes[space+1:]))
		hardState = pb.HardState{Term: record.Term, Vote: record.To, Commit: record.Commit}
		if record.Snapshot.Metadata.Index > applied {
			install(record.Snapshot)
		}
		check(storage.Append(record.Entries))
	}
	check(storage.SetHardState(hardState))
	committed = hardState.Commit
}

func install(snapshot pb.Snapshot) {
	check(storage.ApplySnapshot(snapshot))
	machine = registers{}
	check(json.Unmarshal(snapshot.Data, &machine))
	configuration, applied = snapshot.Metadata.ConfState, snapshot.Metadata.Index
}

// Returns the write that must be durable before the messages are sent, or 0 if none.
func save(ready raft.Ready) uint32 {
	if !raft.IsEmptyHardState(ready.HardState) {
		hardState = ready.HardState
	}
	flags := uint32(0)
	if !raft.IsEmptySnap(ready.Snapshot) {
		install(ready.Snapshot)
		flags = schism.Replace
	}
	check(storage.Append(ready.Entries))
	// A server's voters follow from what it has applied, which must not regress after a crash.
	changes := slices.ContainsFunc(ready.CommittedEntries, isChange)
	if !ready.MustSync && flags == 0 && !changes {
		return 0
	}
	return write(ready.Entries, ready.Snapshot, flags)
}

func isChange(entry pb.Entry) bool { return entry.Type == pb.EntryConfChange }

func isVoter(id uint64) bool { return slices.Contains(configuration.Voters, id) }

func apply(entry pb.Entry) {
	applied, committed = entry.Index, max(committed, entry.Index)
	if isChange(entry) {
		var change pb.ConfChange
		check(change.Unmarshal(entry.Data))
		// The library requires its user to reject the removal of the last voter.
		if change.Type == pb.ConfChangeRemoveNode && len(configuration.Voters) == 1 {
			change.NodeID = 0
		}
		configuration = *node.ApplyConfChange(change)
	} else if len(entry.Data) > 0 {
		execute(entry.Data)
	}
}

func execute(data []byte) {
	var asked command
	check(json.Unmarshal(data, &asked))
	answer := "null"
	if asked.Type == "get" {
		answer = cmp.Or(string(machine.Values[asked.Key]), answer)
	} else if asked.Client == 0 || asked.Sequence > machine.LastPut[asked.Client] {
		machine.Values[asked.Key], machine.LastPut[asked.Client] = asked.Value, asked.Sequence
	}
	if node.BasicStatus().Lead == self {
		schism.Answer(asked.Client, asked.Sequence, answer)
	}
}

// A new member needs a snapshot that names it, so a membership change also takes one.
func compact() {
	last := must(storage.Snapshot()).Metadata
	isDue := float64(applied-last.Index) >= schism.Option("snapshot_threshold")
	if applied == last.Index || !isDue && last.ConfState.Equivalent(configuration) == nil {
		return
	}
	snapshot := must(storage.CreateSnapshot(applied, &configuration, must(json.Marshal(machine))))
	check(storage.Compact(applied))
	write(entries(), snapshot, schism.Replace)
}

func entries() []pb.Entry {
	first, last := must(storage.FirstIndex()), must(storage.LastIndex())
	if first > last {
		return nil
	}
	return must(storage.Entries(first, last+1, math.MaxUint64))
}

func observeLog(fresh []pb.Entry) {
	base, last := must(storage.FirstIndex())-1, must(storage.LastIndex())
	schism.ObserveLog(uint32(base), uint32(must(storage.Term(base))), uint32(last), uint32(committed))
	for _, entry := range fresh {
		schism.ObserveEntry(uint32(entry.Index), uint32(entry.Term), string(entry.Data))
	}
}

// "n4" is node 4.
func numberOf(name string) uint64 { return must(strconv.ParseUint(name[1:], 10, 64)) }
