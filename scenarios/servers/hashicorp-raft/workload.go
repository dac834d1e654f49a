package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// After this time the operator rests, so that it does not repair a member that is stuck.
const busyTime, timeout = 6 * time.Second, time.Second

// The library takes requests only in its own process, so each member is also client and operator.
type workload struct {
	*raft.Raft
	store   *store
	machine *machine
	count   atomic.Uint64
	// The last term in which this member has applied all that earlier leaders had committed.
	settled atomic.Uint64
}

func drawn(always string, names ...string) []string {
	return append(slices.DeleteFunc(names, func(name string) bool { return !isDrawn(name) }), always)
}

func (w *workload) run() {
	requests := drawn("Write", "Read", "Barrier", "VerifyLeader")
	commands := drawn("", "Snapshot", "AddVoter", "AddNonvoter", "DemoteVoter", "RemoveServer",
		"LeadershipTransfer", "LeadershipTransferToServer")
	end := time.Now().Add(busyTime)
	repeat := func(pause time.Duration, act func(string), names []string) {
		for time.Now().Before(end) {
			time.Sleep(pick(pause/20, pause, 2*pause))
			act(pick(names...))
		}
	}
	for range pick(1, 2, 3) {
		go repeat(150*time.Millisecond, w.request, requests)
	}
	go repeat(pick[time.Duration](100, 400)*time.Millisecond, w.operate, commands)
	for range time.Tick(500 * time.Millisecond) {
		report(fields{"confirmed": nil})
		if before := w.machine.current().Index; w.State() == raft.Leader && w.apply("probe").Error() == nil {
			report(fields{"confirmed": fields{"after": before, "members": w.members(raft.Voter, raft.Nonvoter)}})
		}
	}
}

func (w *workload) apply(command string) raft.ApplyFuture { return w.Apply([]byte(command), timeout) }

func (w *workload) members(kinds ...raft.ServerSuffrage) []string {
	hosts := []string{}
	if latest := w.GetConfiguration(); latest.Error() == nil {
		for _, one := range latest.Configuration().Servers {
			if slices.Contains(kinds, one.Suffrage) {
				hosts = append(hosts, string(one.ID))
			}
		}
	}
	return hosts
}

func (w *workload) request(kind string) {
	if w.State() != raft.Leader {
		return
	}
	id, term := w.count.Add(1), w.store.term()
	if kind == "VerifyLeader" && w.settled.Load() != term {
		kind = "Barrier"
	}
	input, command := fields{"type": "read", "key": "x"}, "read"
	if kind == "Write" {
		value := fmt.Sprint(os.Getpid(), "/", id)
		input["type"], input["value"], command = "write", value, "write "+value
	}
	report(fields{"operation": id, "input": input})
	var output any
	var err error
	switch kind {
	case "Barrier":
		if err = w.Barrier(timeout).Error(); err == nil {
			w.settled.Store(term)
		}
		output = w.machine.current().Value
	case "VerifyLeader":
		if err = w.VerifyLeader().Error(); w.store.term() != term {
			err = raft.ErrNotLeader
		}
		output = w.machine.current().Value
		fmt.Println("VerifyLeader:", outcomeText(err))
	default:
		applied := w.apply(command)
		if err = applied.Error(); err == nil && kind == "Read" {
			output = applied.Response()
		}
	}
	switch err {
	case nil:
		report(fields{"operation": id, "outcome": "ok", "output": output})
	case raft.ErrNotLeader, raft.ErrEnqueueTimeout, raft.ErrLeadershipTransferInProgress:
		report(fields{"operation": id, "outcome": "fail"})
	default:
		report(fields{"operation": id, "outcome": "info"})
	}
}

func outcomeText(err error) string {
	if err == nil {
		return "ok"
	}
	return err.Error()
}

func (w *workload) operate(command string) {
	if command == "" || (command != "Snapshot" && w.State() != raft.Leader) {
		return
	}
	host := pick(flag.Args()...)
	report(fields{"calls": command})
	err := w.call(command, host)
	if err == nil {
		report(fields{"calls": nil, "did": command})
	} else {
		report(fields{"calls": nil})
	}
}

func (w *workload) call(command, host string) error {
	one := member(host)
	switch command {
	case "Snapshot":
		return w.Snapshot().Error()
	case "AddVoter":
		return w.AddVoter(one.ID, one.Address, 0, timeout).Error()
	case "AddNonvoter":
		return w.AddNonvoter(one.ID, one.Address, 0, timeout).Error()
	case "LeadershipTransfer":
		return w.LeadershipTransfer().Error()
	}
	voters := w.members(raft.Voter)
	// A cluster that has shrunk to one voter would test little.
	isNeeded := slices.Contains(voters, host) && len(voters) <= 2
	switch {
	case command == "LeadershipTransferToServer" && slices.Contains(voters, host):
		return w.LeadershipTransferToServer(one.ID, one.Address).Error()
	case command == "DemoteVoter" && !isNeeded:
		return w.DemoteVoter(one.ID, 0, timeout).Error()
	case command == "RemoveServer" && !isNeeded:
		return w.RemoveServer(one.ID, 0, timeout).Error()
	}
	return errors.ErrUnsupported
}
