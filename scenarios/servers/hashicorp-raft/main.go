// A member of a cluster on HashiCorp's Raft, with the library's TCP transport and snapshot files.
// The first three hosts are the first voters. ../hashicorp-raft.yaml says how to build it.
//
//	raft [-without OPERATION,…] [-bug NAME] HOST…
package main

import (
	entropy "crypto/rand"
	"encoding/json"
	"flag"
	"fmt"
	"math/big"
	"net"
	"os"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

const port = ":7000"

var (
	without = flag.String("without", "", "operations and settings that are never drawn")
	bug     = flag.String("bug", "", "a planted mistake: no-sync, late-snapshot or partial-restore")
	self    = must(os.Hostname())
)

type fields map[string]any

func report(f fields) { fmt.Fprintf(os.Stderr, "schism: %s\n", must(json.Marshal(f))) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// Waits for the end of a fault of the disk.
func retry(attempt func() error) {
	for err := attempt(); err != nil; err = attempt() {
		fmt.Println("trying again:", err)
		time.Sleep(200 * time.Millisecond)
	}
}

// It asks the kernel, because runs that share a start also share the seed of math/rand.
func pick[T any](choices ...T) T {
	return choices[must(entropy.Int(entropy.Reader, big.NewInt(int64(len(choices))))).Int64()]
}

func isDrawn(name string) bool {
	return pick(true, true, false) && !slices.Contains(strings.Split(*without, ","), name)
}

func member(host string) raft.Server {
	return raft.Server{ID: raft.ServerID(host), Address: raft.ServerAddress(host + port)}
}

func drawConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID, c.LogLevel, c.ShutdownOnRemove = raft.ServerID(self), "ERROR", false
	c.HeartbeatTimeout, c.ElectionTimeout = 500*time.Millisecond, 500*time.Millisecond
	c.CommitTimeout = 200 * time.Millisecond
	c.LeaderLeaseTimeout = pick[time.Duration](250, 500) * time.Millisecond
	c.SnapshotInterval = pick[time.Duration](200, 1000) * time.Millisecond
	c.SnapshotThreshold = pick[uint64](2, 8, 8192)
	c.TrailingLogs = pick[uint64](1, 4, 16, 10240)
	c.MaxAppendEntries = pick(1, 4, 64)
	// Older versions lack these.
	for _, name := range []string{"BatchApplyCh", "PreVoteDisabled"} {
		if field := reflect.ValueOf(c).Elem().FieldByName(name); field.IsValid() {
			field.SetBool(isDrawn(name))
		}
	}
	return c
}

// BootstrapCluster makes two writes, and cannot be repeated after the first. This makes them one.
func bootstrap(config *raft.Config, store *store, transport raft.Transport) {
	voters := flag.Args()[:min(3, flag.NArg())]
	if store.term() > 0 || !slices.Contains(voters, self) {
		return
	}
	var cluster raft.Configuration
	for _, host := range voters {
		cluster.Servers = append(cluster.Servers, member(host))
	}
	memory, first := raft.NewInmemStore(), &raft.Log{}
	must(0, raft.BootstrapCluster(config, memory, memory, raft.NewInmemSnapshotStore(), transport, cluster))
	must(0, memory.GetLog(1, first))
	retry(func() error {
		return store.write(change{Values: map[string]string{termKey: "1"}, Entries: []*raft.Log{first}})
	})
}

func main() {
	flag.Parse()
	// Several runs share the first step of a process. They differ from here on.
	time.Sleep(5 * time.Millisecond)
	config, store, machine := drawConfig(), openStore(), &machine{}
	store.isMonotonic = isDrawn("IsMonotonic")
	fmt.Printf("SnapshotThreshold %d, TrailingLogs %d, MaxAppendEntries %d, IsMonotonic %t\n",
		config.SnapshotThreshold, config.TrailingLogs, config.MaxAppendEntries, store.isMonotonic)
	address := must(net.ResolveTCPAddr("tcp", self+port))
	transport := watched(must(raft.NewTCPTransport(port, address, 3, time.Second, os.Stderr)), store)
	bootstrap(config, store, transport)
	var fsm raft.FSM = machine
	if isDrawn("ApplyBatch") {
		fsm = batching{machine}
	}

	var server *raft.Raft
	retry(func() (err error) {
		// NewRaft panics if a failing disk hides its latest snapshot.
		defer func() {
			if cause := recover(); cause != nil {
				err = fmt.Errorf("panic: %v", cause)
			}
		}()
		files := must(raft.NewFileSnapshotStore(folder, pick(1, 2), os.Stderr))
		machine.state = state{}
		server, err = raft.NewRaft(config, fsm, store, store, snapshots{files, store}, transport)
		return err
	})
	store.beginReports()

	// The library calls a filter before it goes on, so the role is reported in order with the log.
	var order sync.Mutex
	server.RegisterObserver(raft.NewObserver(nil, false, func(seen *raft.Observation) bool {
		if _, ok := seen.Data.(raft.RaftState); ok {
			order.Lock()
			defer order.Unlock()
			report(fields{"role": strings.ToLower(server.State().String())})
		}
		return false
	}))
	(&workload{Raft: server, store: store, machine: machine}).run()
}
