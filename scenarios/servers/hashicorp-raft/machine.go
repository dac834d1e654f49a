package main

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"strings"
	"sync"

	"github.com/hashicorp/raft"
)

// One register. The digest covers all commands so far, so that no later write hides a difference.
type state struct {
	Index  uint64
	Digest uint32
	Value  *string
}

type machine struct {
	lock  sync.Mutex
	state state
}

func (m *machine) current() state {
	m.lock.Lock()
	defer m.lock.Unlock()
	return m.state
}

// The library applies only committed entries, so the state machine knows a commit index.
func (m *machine) Apply(entry *raft.Log) any {
	m.lock.Lock()
	defer m.lock.Unlock()
	s := &m.state
	if entry.Index <= s.Index {
		report(fields{"disorder": fmt.Sprint("entry ", entry.Index, " after entry ", s.Index)})
	}
	s.Index, s.Digest = entry.Index, crc32.Update(s.Digest, crc32.IEEETable, entry.Data)
	if value, ok := strings.CutPrefix(string(entry.Data), "write "); ok {
		s.Value = &value
	}
	report(fields{"commitIndex": s.Index, "applied": s.Index, "digest": s.Digest})
	return s.Value
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	if *bug == "late-snapshot" {
		return snapshot(m.current), nil
	}
	taken := m.current()
	return snapshot(func() state { return taken }), nil
}

func (m *machine) Restore(from io.ReadCloser) error {
	var s state
	if err := json.NewDecoder(from).Decode(&s); err != nil {
		return err
	}
	m.lock.Lock()
	defer m.lock.Unlock()
	if *bug == "partial-restore" {
		s.Digest = m.state.Digest
	}
	m.state = s
	report(fields{"restored": s.Index, "applied": s.Index, "digest": s.Digest})
	return nil
}

type snapshot func() state

func (s snapshot) Release() {}
func (s snapshot) Persist(to raft.SnapshotSink) error {
	if err := json.NewEncoder(to).Encode(s()); err != nil {
		to.Cancel()
		return err
	}
	return to.Close()
}

type batching struct{ *machine }

func (b batching) ApplyBatch(entries []*raft.Log) []any {
	results := make([]any, len(entries))
	for i, entry := range entries {
		if entry.Type == raft.LogCommand {
			results[i] = b.Apply(entry)
		}
	}
	return results
}
