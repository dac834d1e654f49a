// A server on HashiCorp's Raft, with its TCP transport. The leader proposes a command every 100 ms.
//
//	raft [-no-sync] HOST…
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

const port = ":7000"

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// The library applies only committed entries, so the state machine knows a commit index.
type machine struct{ store *store }

func (m machine) Apply(entry *raft.Log) any {
	m.store.report(fields{"commitIndex": entry.Index})
	return nil
}
func (machine) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.New("no snapshots") }
func (machine) Restore(io.ReadCloser) error         { return errors.New("no snapshots") }

func main() {
	noSync := flag.Bool("no-sync", false, "do not sync the store")
	flag.Parse()
	self := must(os.Hostname())
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(self), "INFO"
	config.HeartbeatTimeout, config.ElectionTimeout = 200*time.Millisecond, 200*time.Millisecond
	config.LeaderLeaseTimeout = 100 * time.Millisecond

	store, snapshots := openStore("/data", !*noSync), raft.NewDiscardSnapshotStore()
	address := must(net.ResolveTCPAddr("tcp", self+port))
	transport := must(raft.NewTCPTransport(port, address, 3, time.Second, os.Stderr))
	var cluster raft.Configuration
	for _, host := range flag.Args() {
		member := raft.Server{ID: raft.ServerID(host), Address: raft.ServerAddress(host + port)}
		cluster.Servers = append(cluster.Servers, member)
	}
	err := raft.BootstrapCluster(config, store, store, snapshots, transport, cluster)
	if err != nil && err != raft.ErrCantBootstrap {
		log.Fatal(err)
	}

	server := must(raft.NewRaft(config, machine{store}, store, store, snapshots, transport))
	// The library calls a filter before it goes on, so the role is reported in order with the log.
	server.RegisterObserver(raft.NewObserver(nil, false, func(seen *raft.Observation) bool {
		if role, ok := seen.Data.(raft.RaftState); ok {
			store.report(fields{"role": strings.ToLower(role.String())})
		}
		return false
	}))
	for now := range time.Tick(100 * time.Millisecond) {
		if server.State() == raft.Leader {
			server.Apply([]byte(fmt.Sprint(self, " at ", now.Format("05.000"))), time.Second)
		}
	}
}
