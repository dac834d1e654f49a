package main

import (
	"io"

	"github.com/hashicorp/raft"
)

// The library's snapshot files. The store learns of each one that is complete.
type snapshots struct {
	raft.SnapshotStore
	store *store
}

type sink struct {
	raft.SnapshotSink
	done func()
}

func (s snapshots) Create(version raft.SnapshotVersion, index, term uint64, members raft.Configuration,
	membersIndex uint64, transport raft.Transport) (raft.SnapshotSink, error) {
	file, err := s.SnapshotStore.Create(version, index, term, members, membersIndex, transport)
	return sink{file, func() { s.store.noteSnapshot(index, term) }}, err
}

func (s snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, reader, err := s.SnapshotStore.Open(id)
	if err == nil {
		s.store.noteSnapshot(meta.Index, meta.Term)
	}
	return meta, reader, err
}

func (s sink) Close() error {
	err := s.SnapshotSink.Close()
	if err == nil {
		s.done()
	}
	return err
}

// The library's transport. The store learns of each installation that the library confirms.
type watchedTransport struct {
	*raft.NetworkTransport
	calls chan raft.RPC
}

func (t watchedTransport) Consumer() <-chan raft.RPC { return t.calls }

func watched(transport *raft.NetworkTransport, store *store) raft.Transport {
	calls := make(chan raft.RPC)
	go func() {
		for call := range transport.Consumer() {
			request, ok := call.Command.(*raft.InstallSnapshotRequest)
			if !ok {
				calls <- call
				continue
			}
			replies := make(chan raft.RPCResponse, 1)
			calls <- raft.RPC{Command: request, Reader: call.Reader, RespChan: replies}
			reply := <-replies
			if response, ok := reply.Response.(*raft.InstallSnapshotResponse); ok && response.Success {
				store.noteInstalled(request.LastLogIndex)
			}
			call.RespChan <- reply
		}
	}()
	return watchedTransport{transport, calls}
}
