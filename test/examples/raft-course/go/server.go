// Given: connects your Raft to the network, the disk and the timers, and reports its state.

package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/rand"
	"net"
	"os"
	"reflect"
	"strconv"
	"strings"
	"time"
)

const (
	heartbeatEvery = 50 * time.Millisecond
	leastTimeout   = 150 * time.Millisecond
	mostTimeout    = 300 * time.Millisecond
)

type server struct {
	id            string
	socket        *net.UDPConn
	addresses     map[string]*net.UDPAddr
	electionAt    time.Time
	heartbeatAt   time.Time // zero unless it is a leader
	reported      []byte
	appliedBefore int
}

func main() {
	id := setting("ADDRESS", must(os.Hostname()))
	_, port := split(id)
	s := &server{id: id, addresses: map[string]*net.UDPAddr{}}
	s.socket = must(net.ListenUDP("udp4", &net.UDPAddr{Port: must(strconv.Atoi(port))}))
	raft := NewRaft(s)
	s.ResetElectionTimer()
	datagram := make([]byte, 65536)
	for {
		s.settle(raft)
		deadline := s.electionAt
		if raft.Role == Leader && s.heartbeatAt.Before(deadline) {
			deadline = s.heartbeatAt
		}
		check(s.socket.SetReadDeadline(deadline))
		size, err := s.socket.Read(datagram)
		switch {
		case err == nil:
			deliver(raft, datagram[:size])
		case !errors.Is(err, os.ErrDeadlineExceeded):
			// A failure to receive is one more lost message.
		case deadline == s.electionAt:
			s.ResetElectionTimer()
			if raft.Role != Leader {
				raft.OnElectionTimeout()
			}
		default:
			s.heartbeatAt = time.Now().Add(heartbeatEvery)
			raft.OnHeartbeat()
		}
	}
}

// settle runs after every event.
func (s *server) settle(raft *Raft) {
	if raft.Role != Leader {
		s.heartbeatAt = time.Time{}
	} else if s.heartbeatAt.IsZero() {
		s.heartbeatAt = time.Now().Add(heartbeatEvery)
	}
	// Schism checks the five properties of Figure 3 on this line of standard error.
	report := must(json.Marshal(map[string]any{
		"role": raft.Role, "term": raft.CurrentTerm, "log": raft.Log, "snapshot": raft.Snapshot,
		"commitIndex": raft.CommitIndex, "lastApplied": raft.LastApplied,
		"counter": raft.Machine.Counter, "electionTimeoutMs": mostTimeout.Milliseconds(),
		"electorates": [][]string{append(s.Peers(), s.id)},
	}))
	if !bytes.Equal(report, s.reported) {
		fmt.Fprintf(os.Stderr, "schism: %s\n", report)
		s.reported = report
	}
	if raft.LastApplied < s.appliedBefore {
		const fell = "LastApplied fell from %d to %d (see Figure 2)"
		panic(fmt.Sprintf(fell, s.appliedBefore, raft.LastApplied))
	}
	s.appliedBefore = raft.LastApplied
}

func deliver(raft *Raft, datagram []byte) {
	head := decode[struct{ Type, From string }](datagram)
	switch head.Type {
	case "RequestVote":
		raft.OnMessage(head.From, decode[RequestVote](datagram))
	case "RequestVoteReply":
		raft.OnMessage(head.From, decode[RequestVoteReply](datagram))
	case "AppendEntries":
		raft.OnMessage(head.From, decode[AppendEntries](datagram))
	case "AppendEntriesReply":
		raft.OnMessage(head.From, decode[AppendEntriesReply](datagram))
	case "InstallSnapshot":
		raft.OnMessage(head.From, decode[InstallSnapshot](datagram))
	default:
		raft.OnCommand(decode[Command](datagram))
	}
}

func (s *server) ID() string      { return s.id }
func (s *server) MaxEntries() int { return must(strconv.Atoi(setting("MAX_ENTRIES", "50"))) }
func (s *server) SnapshotEvery() int {
	return must(strconv.Atoi(setting("SNAPSHOT_EVERY", strconv.Itoa(math.MaxInt32))))
}

func (s *server) Peers() (peers []string) {
	for _, peer := range strings.Split(setting("SERVERS", s.id), ",") {
		if peer != s.id {
			peers = append(peers, peer)
		}
	}
	return peers
}

func (s *server) Send(to string, message Message) {
	if m, ok := message.(AppendEntries); ok && m.Entries == nil {
		m.Entries = []Entry{}
		message = m
	}
	s.send(to, reflect.Indirect(reflect.ValueOf(message)).Type().Name(), message)
}

func (s *server) Answer(command Command, counter int) {
	s.send(command.Client, "Answer", map[string]int{"sequence": command.Sequence, "counter": counter})
}

// send ignores errors: a failure to send is one more lost message.
func (s *server) send(to, kind string, body any) {
	if s.addresses[to] == nil {
		s.addresses[to], _ = net.ResolveUDPAddr("udp4", net.JoinHostPort(split(to)))
	}
	fields := must(json.Marshal(body))
	datagram := fmt.Sprintf(`{"type":%q,%s,"from":%q}`, kind, fields[1:len(fields)-1], s.id)
	_, _ = s.socket.WriteToUDP([]byte(datagram), s.addresses[to])
}

func (s *server) ResetElectionTimer() {
	wait := leastTimeout + time.Duration(rand.Int63n(int64(mostTimeout-leastTimeout)))
	s.electionAt = time.Now().Add(wait)
}

func (s *server) file() string { return strings.ReplaceAll(s.id, ":", "-") + ".json" }

func (s *server) Save(state Saved) {
	file := must(os.Create(s.file() + ".new"))
	must(file.Write(must(json.Marshal(state))))
	check(errors.Join(file.Sync(), file.Close(), os.Rename(file.Name(), s.file())))
	syncDirectory()
}

func (s *server) Load() *Saved {
	text, err := os.ReadFile(s.file())
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	check(err)
	// A process that was killed may have renamed the file and not synced that.
	syncDirectory()
	return decode[*Saved](text)
}

// syncDirectory makes a rename survive a power cut.
func syncDirectory() {
	directory := must(os.Open("."))
	check(errors.Join(directory.Sync(), directory.Close()))
}

// split reads an address, which is `host` or `host:port`.
func split(address string) (host, port string) {
	host, port, hasPort := strings.Cut(address, ":")
	if !hasPort {
		port = "7000"
	}
	return host, port
}

func setting(name, otherwise string) string {
	if value := os.Getenv(name); value != "" {
		return value
	}
	return otherwise
}

func decode[T any](text []byte) (value T) {
	check(json.Unmarshal(text, &value))
	return value
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
