package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
)

type fields map[string]any

// One line of the store's file: a value, or the log from an index on.
type change struct {
	Key     string      `json:",omitempty"`
	Value   []byte      `json:",omitempty"`
	From    uint64      `json:",omitempty"`
	Entries []*raft.Log `json:",omitempty"`
}

// The library's LogStore and StableStore. It reports each change of the term and the log.
type store struct {
	lock    sync.Mutex
	file    *os.File
	syncs   bool
	values  map[string][]byte
	entries []*raft.Log
}

func openStore(folder string, syncs bool) *store {
	s := &store{syncs: syncs, values: map[string][]byte{}}
	s.file = must(os.OpenFile(folder+"/raft", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o644))
	size := 0
	// A power cut may have torn the last line.
	for line := range bytes.Lines(must(os.ReadFile(s.file.Name()))) {
		var c change
		if !bytes.HasSuffix(line, []byte("\n")) || json.Unmarshal(line, &c) != nil {
			break
		}
		s.apply(c)
		size += len(line)
	}
	must(0, errors.Join(s.file.Truncate(int64(size)), s.file.Sync(), must(os.Open(folder)).Sync()))
	s.report(fields{"role": "follower", "commitIndex": 0, "term": s.number("CurrentTerm"), "log": shown(s.entries)})
	return s
}

func shown(entries []*raft.Log) (log []fields) {
	for _, entry := range entries {
		command := string(entry.Data)
		if entry.Type != raft.LogCommand {
			command = fmt.Sprint("type ", entry.Type)
		}
		log = append(log, fields{"term": entry.Term, "command": command})
	}
	return log
}

func (s *store) report(f fields) { fmt.Fprintf(os.Stderr, "schism: %s\n", must(json.Marshal(f))) }

func (s *store) apply(c change) {
	if c.Key != "" {
		s.values[c.Key] = c.Value
	} else {
		s.entries = append(s.entries[:c.From-1], c.Entries...)
	}
}

func (s *store) write(c change) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	_, err := s.file.Write(append(must(json.Marshal(c)), '\n'))
	if err == nil && s.syncs {
		err = s.file.Sync()
	}
	if err != nil {
		return err
	}
	s.apply(c)
	if c.Key == "CurrentTerm" {
		s.report(fields{"term": s.number(c.Key)})
	} else if c.Key == "" {
		s.report(fields{"logFrom": c.From, "log": shown(c.Entries)})
	}
	return nil
}

func (s *store) number(key string) uint64 {
	value, _ := strconv.ParseUint(string(s.values[key]), 10, 64)
	return value
}

func (s *store) Set(key, value []byte) error { return s.write(change{Key: string(key), Value: value}) }
func (s *store) SetUint64(key []byte, value uint64) error {
	return s.Set(key, strconv.AppendUint(nil, value, 10))
}
func (s *store) Get(key []byte) ([]byte, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	return s.values[string(key)], nil
}
func (s *store) GetUint64(key []byte) (uint64, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	return s.number(string(key)), nil
}

func (s *store) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }
func (s *store) StoreLogs(entries []*raft.Log) error {
	return s.write(change{From: entries[0].Index, Entries: entries})
}

// Without snapshots, the library deletes only the end of the log.
func (s *store) DeleteRange(from, _ uint64) error { return s.write(change{From: from}) }
func (s *store) FirstIndex() (uint64, error) {
	last, err := s.LastIndex()
	return min(last, 1), err
}
func (s *store) LastIndex() (uint64, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	return uint64(len(s.entries)), nil
}
func (s *store) GetLog(index uint64, to *raft.Log) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	if index < 1 || index > uint64(len(s.entries)) {
		return raft.ErrLogNotFound
	}
	*to = *s.entries[index-1]
	return nil
}
