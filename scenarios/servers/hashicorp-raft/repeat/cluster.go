package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

// A member on the library's network transport and in-memory stores. Its state is a list of commands.
type member struct {
	*raft.Raft
	id             raft.ServerID
	address        raft.ServerAddress
	failsNextWrite atomic.Bool
	lock           sync.Mutex
	commands       []string
	restores       int
}

var members []*member
var isolated atomic.Pointer[member]

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// Starts three voters, and returns the leader first.
func start() (a, b, c *member) {
	var voters raft.Configuration
	for _, id := range []raft.ServerID{"1", "2", "3"} {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		check(err)
		m := &member{id: id, address: raft.ServerAddress(listener.Addr().String())}
		config, store := raft.DefaultConfig(), store{raft.NewInmemStore(), m}
		config.LocalID, config.LogOutput, config.TrailingLogs = id, io.Discard, 4
		transport := raft.NewNetworkTransport(network{listener, m}, 3, 10*time.Second, io.Discard)
		m.Raft, err = raft.NewRaft(config, machine{m}, store, store, raft.NewInmemSnapshotStore(), transport)
		check(err)
		members, voters.Servers = append(members, m), append(voters.Servers, raft.Server{ID: id, Address: m.address})
	}
	check(members[0].BootstrapCluster(voters).Error())
	i := slices.Index(members, leader(members...))
	time.Sleep(time.Second)
	return members[i], members[(i+1)%3], members[(i+2)%3]
}

type network struct {
	net.Listener
	owner *member
}

type connection struct {
	net.Conn
	from, to raft.ServerAddress
}

func (n network) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	socket, err := net.DialTimeout("tcp", string(to), timeout)
	return connection{socket, n.owner.address, to}, err
}

func (c connection) Write(data []byte) (int, error) {
	if m := isolated.Load(); m != nil && (m.address == c.from || m.address == c.to) {
		return 0, syscall.EHOSTUNREACH
	}
	return c.Conn.Write(data)
}

type store struct {
	*raft.InmemStore
	owner *member
}

func (s store) StoreLogs(entries []*raft.Log) error {
	if s.owner.failsNextWrite.Swap(false) {
		time.Sleep(200 * time.Millisecond)
		return syscall.EIO
	}
	return s.InmemStore.StoreLogs(entries)
}

// Waits until one of them leads and commits.
func leader(group ...*member) *member {
	for range 600 {
		for _, m := range group {
			if m.State() == raft.Leader && m.Barrier(0).Error() == nil {
				return m
			}
		}
		time.Sleep(50 * time.Millisecond)
	}
	panic("no leader: try again")
}

func (m *member) write(command string, times int) error {
	var last raft.Future
	for range times {
		last = m.Apply([]byte(command), 0)
	}
	return last.Error()
}

func (m *member) hasApplied(command string) bool {
	m.lock.Lock()
	defer m.lock.Unlock()
	return slices.Contains(m.commands, command)
}

func healAndShow(expected string) {
	isolated.Store(nil)
	fmt.Println("The faults are over. After 20 s,", expected+":")
	time.Sleep(20 * time.Second)
	for _, m := range members {
		m.lock.Lock()
		commands, restores := m.commands, m.restores
		m.lock.Unlock()
		fmt.Printf("%s: %v in term %s, %d snapshots installed, commands %v\n", m.id, m.State(), m.Stats()["term"], restores, commands)
	}
}

type machine struct{ *member }
type snapshot []string

func (m machine) Apply(entry *raft.Log) any {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.commands = append(m.commands, string(entry.Data))
	return nil
}

func (m machine) Restore(from io.ReadCloser) error {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.commands, m.restores = nil, m.restores+1
	return json.NewDecoder(from).Decode(&m.commands)
}

func (m machine) Snapshot() (raft.FSMSnapshot, error) { return snapshot(m.commands), nil }
func (s snapshot) Release()                           {}
func (s snapshot) Persist(to raft.SnapshotSink) error {
	check(json.NewEncoder(to).Encode(s))
	return to.Close()
}
