// Package schism is version 1 of the interface between Schism and a module in Go.
//
// Nodes and clients count from 1, and 0 means none. Messages, timers and roles count from 0, in the
// order of their declaration. The packages time and math/rand are simulated.
package schism

import "unsafe"

// Core has the handlers of a node. Only the first three fields are required.
type Core struct {
	// JSON, such as {"messages": ["Ask", "Vote"], "timers": ["election"]}.
	Declaration string
	// Called when the node starts, and after each crash. Records returns what survived.
	Start   func(self, nodes uint32)
	Receive func(from, kind uint32, message []byte)
	Timeout func(timer uint32)
	// The write with this number is durable. Called for each write, in order.
	Persisted func(write uint32)
	// A command as JSON. A retry has the same client and sequence.
	Request func(client, sequence uint32, command []byte)
	// A short description of a message, for the story.
	Describe func(kind uint32, message []byte) string
	// Everything that determines the node's behaviour. Equal digests mean equal states.
	Digest func() []byte
}

// Export registers the module's handlers. Call it in an init function.
func Export(handlers Core) { core = handlers }

// Flags of Write.
const (
	Replace    = 1 // The record replaces all earlier ones, atomically.
	Background = 2 // Later messages and answers do not wait until it is durable.
)

// Send hands a message to the network.
func Send(to, kind uint32, message []byte) { send(to, kind, string(message)) }

// Write appends a record to the disk. It returns the write's number, from 1 after each start.
func Write(record []byte, flags uint32) uint32 { return write(string(record), flags) }

// Records returns what the disk held at the start, the oldest record first.
func Records() (records [][]byte) {
	for index := uint32(0); ; index++ {
		size := read(index, nil, 0)
		if size < 0 {
			return records
		}
		records = append(records, make([]byte, size))
		read(index, unsafe.SliceData(records[index]), size)
	}
}

// Decide reports a decision. No node may ever decide another value at this position (from 1).
func Decide(position uint32, value []byte) { decide(position, string(value)) }

// SetTimer starts or restarts a timer. It fires once, after a random duration in this range.
//
//go:wasmimport schism set_timer
func SetTimer(timer uint32, leastMs, mostMs float64)

//go:wasmimport schism cancel_timer
func CancelTimer(timer uint32)

// Option returns a declared option as the scenario sets it; true is 1.
//
//go:wasmimport schism option
func Option(name string) float64

//go:wasmimport schism answer
func Answer(client, sequence uint32, json string)

// Redirect rejects this attempt, which must never take effect. The client retries at leader.
//
//go:wasmimport schism redirect
func Redirect(client, sequence, leader uint32)

// Observe reports the node's role. At most one node per epoch may name itself as leader.
//
//go:wasmimport schism observe
func Observe(role, epoch, leader uint32)

// ObserveLog is for the five invariants of Raft, with the term as the epoch of Observe. The log
// follows a snapshot (0, 0: none) and ends at lastIndex. Call it when any of these has changed.
//
//go:wasmimport schism observe_log
func ObserveLog(snapshotIndex, snapshotTerm, lastIndex, commitIndex uint32)

// ObserveEntry follows it for each entry that is new or replaced, in order; after a start, for all.
//
//go:wasmimport schism observe_entry
func ObserveEntry(index, term uint32, command string)

//go:wasmimport schism send_message
func send(to, kind uint32, message string)

//go:wasmimport schism write_record
func write(record string, flags uint32) uint32

//go:wasmimport schism read_record
func read(index uint32, to *byte, room int32) int32

//go:wasmimport schism decide
func decide(position uint32, value string)
