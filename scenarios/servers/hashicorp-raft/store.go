package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"os"
	"slices"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
)

const folder, path, termKey = "/data", "/data/raft", "CurrentTerm"

// One line of the store's file.
type change struct {
	Values  map[string]string `json:",omitempty"`
	Entries []*raft.Log       `json:",omitempty"`
	Deleted [2]uint64
}

func (c change) line() []byte {
	text := must(json.Marshal(c))
	return fmt.Appendf(nil, "%08x%s\n", crc32.ChecksumIEEE(text), text)
}

// The library's LogStore and StableStore. As in BoltDB, a change is atomic, and reads do not wait
// for its sync. It reports the term, the latest snapshot and the log after that.
type store struct {
	writing, lock          sync.Mutex
	file                   *os.File
	values                 map[string]string
	entries                map[uint64]*raft.Log
	base, baseTerm         uint64
	isMonotonic, isStarted bool
	// The snapshot contradicts the entries. The library can delete them only after it has saved the
	// snapshot, so they are not reported as its log unless it appends to them.
	isContradicted bool
}

func openStore() *store {
	s := &store{values: map[string]string{}, entries: map[uint64]*raft.Log{}}
	var content []byte
	retry(func() (err error) {
		if content, err = os.ReadFile(path); os.IsNotExist(err) {
			return nil
		}
		return err
	})
	// A power cut may have torn the last line.
	for line := range bytes.Lines(content) {
		var c change
		if len(line) < 8 || json.Unmarshal(line[8:], &c) != nil || !bytes.Equal(c.line(), line) {
			break
		}
		s.apply(c)
	}
	retry(s.rewrite)
	return s
}

// After a failed write or sync, only a new file is sure to hold what it seems to.
func (s *store) rewrite() (err error) {
	all := change{Values: s.values, Entries: slices.Collect(maps.Values(s.entries))}
	s.file.Close()
	if s.file, err = os.Create(path + ".new"); err != nil {
		return err
	}
	_, err = s.file.Write(all.line())
	if err = errors.Join(err, s.file.Sync()); err != nil {
		return err
	}
	parent, err := os.Open(folder)
	defer parent.Close()
	return errors.Join(err, os.Rename(path+".new", path), parent.Sync())
}

func (s *store) apply(c change) {
	maps.Copy(s.values, c.Values)
	maps.DeleteFunc(s.entries, func(i uint64, _ *raft.Log) bool { return c.Deleted[0] <= i && i <= c.Deleted[1] })
	for _, entry := range c.Entries {
		own := *entry
		s.entries[entry.Index] = &own
	}
}

func (s *store) write(c change) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	_, err := s.file.Write(c.line())
	if err == nil && *bug != "no-sync" {
		err = s.file.Sync()
	}
	if err != nil {
		retry(s.rewrite)
		return err
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	s.apply(c)
	s.isContradicted = s.isContradicted && len(c.Entries) == 0
	s.report(fields{})
	return nil
}

// Call it with the lock.
func (s *store) report(f fields) {
	if !s.isStarted {
		return
	}
	var log []fields
	for i := s.base + 1; s.entries[i] != nil && !s.isContradicted; i++ {
		entry := s.entries[i]
		command := string(entry.Data)
		if entry.Type == raft.LogConfiguration {
			command = ""
			for _, one := range raft.DecodeConfiguration(entry.Data).Servers {
				command += fmt.Sprint(one.Suffrage, ":", one.ID, " ")
			}
		}
		log = append(log, fields{"term": entry.Term, "command": command})
	}
	if s.base > 0 {
		f["snapshot"] = fields{"lastIncludedIndex": s.base, "lastIncludedTerm": s.baseTerm}
	}
	f["term"], f["log"] = number(s.values[termKey]), log
	report(f)
}

func (s *store) beginReports() {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.isStarted = true
	s.report(fields{"role": "follower", "commitIndex": 0})
}

func (s *store) noteSnapshot(index, term uint64) {
	s.lock.Lock()
	defer s.lock.Unlock()
	if index > s.base {
		s.base, s.baseTerm = index, term
		s.isContradicted = s.entries[index] != nil && s.entries[index].Term != term
		s.report(fields{})
	}
}

func (s *store) noteInstalled(index uint64) {
	s.lock.Lock()
	defer s.lock.Unlock()
	if kept := cmp.Or(s.entries[index], s.entries[index+1]); kept != nil && s.isContradicted && index == s.base {
		report(fields{"kept": fmt.Sprintf("entry %d (term %d) after it has installed a snapshot up to entry %d (term %d)",
			kept.Index, kept.Term, s.base, s.baseTerm)})
	}
}

func number(text string) uint64 {
	value, _ := strconv.ParseUint(text, 10, 64)
	return value
}

func (s *store) term() uint64 { return must(s.GetUint64([]byte(termKey))) }

func (s *store) Set(key, value []byte) error {
	write := func() error { return s.write(change{Values: map[string]string{string(key): string(value)}}) }
	if string(key) != termKey {
		return write()
	}
	// The library panics on purpose if it cannot save its term.
	retry(write)
	return nil
}
func (s *store) SetUint64(key []byte, value uint64) error {
	return s.Set(key, strconv.AppendUint(nil, value, 10))
}
func (s *store) Get(key []byte) ([]byte, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	return append([]byte(nil), s.values[string(key)]...), nil
}
func (s *store) GetUint64(key []byte) (uint64, error) { return number(string(must(s.Get(key)))), nil }

func (s *store) IsMonotonic() bool                   { return s.isMonotonic }
func (s *store) StoreLog(entry *raft.Log) error      { return s.StoreLogs([]*raft.Log{entry}) }
func (s *store) StoreLogs(entries []*raft.Log) error { return s.write(change{Entries: entries}) }
func (s *store) DeleteRange(from, to uint64) error {
	return s.write(change{Deleted: [2]uint64{from, to}})
}
func (s *store) FirstIndex() (uint64, error) { return s.bound(slices.Min), nil }
func (s *store) LastIndex() (uint64, error)  { return s.bound(slices.Max), nil }

func (s *store) bound(of func([]uint64) uint64) uint64 {
	s.lock.Lock()
	defer s.lock.Unlock()
	if len(s.entries) == 0 {
		return 0
	}
	return of(slices.Collect(maps.Keys(s.entries)))
}

func (s *store) GetLog(index uint64, to *raft.Log) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	if s.entries[index] == nil {
		return raft.ErrLogNotFound
	}
	*to = *s.entries[index]
	return nil
}
