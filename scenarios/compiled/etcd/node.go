// A node that wraps etcd's unmodified Raft library. It passes events to a RawNode, and processes
// each Ready.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math"
	"schism"
	"strings"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

const tickMs = 50

var (
	self uint64
	node *raft.RawNode
	// The Ready that is waiting for the disk (nil if none), and the last write that it waits for.
	awaited uint32
	pending *raft.Ready
)

func start(id, nodes uint32) {
	self = uint64(id)
	members := uint32(schism.Option("members"))
	if members == 0 || members > nodes {
		members = nodes
	}
	load(id, members)
	quiet := &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}
	node = must(raft.NewRawNode(&raft.Config{
		ID:                        self,
		ElectionTick:              4,
		HeartbeatTick:             1,
		Storage:                   storage,
		Applied:                   applied,
		MaxSizePerMsg:             uint64(schism.Option("max_message_bytes")),
		MaxCommittedSizePerReady:  math.MaxUint64,
		MaxInflightMsgs:           16,
		PreVote:                   schism.Option("pre_vote") == 1,
		CheckQuorum:               schism.Option("check_quorum") == 1,
		DisableProposalForwarding: true,
		Logger:                    quiet,
	}))
	resetElectionTimer()
	observeLog(entries())
	proceed()
}

// A search picks single events. With ticks alone an election would need up to eight of them, so
// the node starts elections with its own timer, and a follower's ticks never start one.
const heartbeat, election = 0, 1

func resetElectionTimer() { schism.SetTimer(election, 4*tickMs, 8*tickMs) }

func timeout(timer uint32) {
	isLeader := node.BasicStatus().RaftState == raft.StateLeader
	if timer == heartbeat && isLeader {
		node.Tick()
		schism.SetTimer(heartbeat, tickMs, tickMs)
	} else if timer == election && !isLeader {
		resetElectionTimer()
		for range 4 {
			node.TickQuiesced()
		}
		// The library's own election timer makes the same check.
		if isVoter(self) {
			check(node.Campaign())
		}
	}
	proceed()
}

func receive(from, kind uint32, bytes []byte) {
	var message pb.Message
	check(message.Unmarshal(bytes))
	// An error means that the sender is no longer a member.
	_ = node.Step(message)
	if node.BasicStatus().Lead == uint64(from) {
		resetElectionTimer()
	}
	proceed()
}

func request(client, sequence uint32, text []byte) {
	var asked command
	check(json.Unmarshal(text, &asked))
	asked.Client, asked.Sequence = client, sequence
	status := node.BasicStatus()
	if status.RaftState != raft.StateLeader || propose(asked) != nil {
		schism.Redirect(client, sequence, uint32(status.Lead))
	}
	proceed()
}

func propose(asked command) error {
	switch {
	case asked.Type == "get" || asked.Type == "put":
		return node.Propose(must(json.Marshal(asked)))
	case asked.Type == "transfer-leadership":
		node.TransferLeader(numberOf(asked.To))
		return nil
	case asked.Type == "change-membership" && asked.Add != "":
		return node.ProposeConfChange(pb.ConfChange{NodeID: numberOf(asked.Add)})
	case asked.Type == "change-membership":
		change := pb.ConfChange{Type: pb.ConfChangeRemoveNode, NodeID: numberOf(asked.Remove)}
		return node.ProposeConfChange(change)
	}
	panic("this node serves get, put, change-membership and transfer-leadership")
}

// Processes each Ready in turn, and stops at one that must wait for the disk.
func proceed() {
	for pending == nil && node.HasReady() {
		ready := node.Ready()
		if ready.SoftState != nil && ready.RaftState == raft.StateLeader {
			schism.SetTimer(heartbeat, tickMs, tickMs)
			schism.CancelTimer(election)
		} else if ready.SoftState != nil {
			schism.CancelTimer(heartbeat)
			resetElectionTimer()
		}
		// The state must be read now: it belongs to this Ready, and the node may move on.
		status := node.BasicStatus()
		awaited = save(ready)
		observeLog(ready.Entries)
		schism.Observe(uint32(status.RaftState), uint32(status.Term), uint32(status.Lead))
		if awaited != 0 && schism.Option("await_disk") == 1 {
			pending = &ready
			return
		}
		finish(ready)
	}
}

func persisted(write uint32) {
	if ready := pending; ready != nil && write == awaited {
		pending = nil
		finish(*ready)
		proceed()
	}
}

func finish(ready raft.Ready) {
	for _, message := range ready.Messages {
		schism.Send(uint32(message.To), uint32(message.Type), must(message.Marshal()))
	}
	for _, entry := range ready.CommittedEntries {
		apply(entry)
	}
	node.Advance(ready)
	for _, message := range ready.Messages {
		if message.Type == pb.MsgSnap {
			node.ReportSnapshot(message.To, raft.SnapshotFinish)
		}
	}
	compact()
	observeLog(nil)
}

func describe(kind uint32, bytes []byte) string {
	var m pb.Message
	check(m.Unmarshal(bytes))
	text := fmt.Sprintf("term=%d", m.Term)
	switch m.Type {
	case pb.MsgApp:
		text += fmt.Sprintf(" prev=%d/%d +%d commit=%d", m.Index, m.LogTerm, len(m.Entries), m.Commit)
	case pb.MsgVote, pb.MsgPreVote:
		text += fmt.Sprintf(" last=%d/%d", m.Index, m.LogTerm)
	case pb.MsgAppResp:
		text += fmt.Sprintf(" index=%d", m.Index)
	case pb.MsgHeartbeat:
		text += fmt.Sprintf(" commit=%d", m.Commit)
	case pb.MsgSnap:
		text += fmt.Sprintf(" last=%d/%d", m.Snapshot.Metadata.Index, m.Snapshot.Metadata.Term)
	}
	if m.Reject {
		text += " rejected"
	}
	return text
}

func init() {
	names := make([]string, len(pb.MessageType_name))
	for kind, name := range pb.MessageType_name {
		names[kind] = `"` + name + `"`
	}
	schism.Export(schism.Core{
		Declaration: `{"messages": [` + strings.Join(names, ",") + `],
			"timers": ["heartbeat", "election"],
			"roles": ["follower", "candidate", "leader", "pre-candidate"],
			"options": {"members": 0, "snapshot_threshold": 100, "max_message_bytes": 4096,
				"pre_vote": false, "check_quorum": false, "await_disk": true}}`,
		Start:     start,
		Receive:   receive,
		Timeout:   timeout,
		Persisted: persisted,
		Request:   request,
		Describe:  describe,
	})
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {}
