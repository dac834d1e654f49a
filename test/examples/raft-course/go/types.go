// Given: the messages of Figures 2 and 13 of the extended Raft paper, and what a server may call.

package main

type Role string

const (
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Leader    Role = "leader"
)

// Command changes or reads the replicated state, which is one counter.
// A retry has the same client and sequence number.
type Command struct {
	Type     string `json:"type"` // "add" or "read"
	Client   string `json:"client"`
	Sequence int    `json:"sequence"`
}

type Entry struct {
	Term    int      `json:"term"`
	Command *Command `json:"command"` // nil in a no-op entry
}

// Session is for stage 6: the latest command of a client, and the answer that it got.
type Session struct {
	Sequence int `json:"sequence"`
	Answer   int `json:"answer"`
}

// Machine is the replicated state. A plain copy of it shares the map of sessions.
type Machine struct {
	Counter  int                `json:"counter"`
	Sessions map[string]Session `json:"sessions"`
}

type Snapshot struct {
	LastIncludedIndex int     `json:"lastIncludedIndex"`
	LastIncludedTerm  int     `json:"lastIncludedTerm"`
	Machine           Machine `json:"machine"`
}

// Message is one of the five types below, as a value.
type Message interface{ MessageTerm() int }

type RequestVote struct {
	Term         int `json:"term"`
	LastLogIndex int `json:"lastLogIndex"`
	LastLogTerm  int `json:"lastLogTerm"`
}

type RequestVoteReply struct {
	Term        int  `json:"term"`
	VoteGranted bool `json:"voteGranted"`
}

type AppendEntries struct {
	Term         int     `json:"term"`
	PrevLogIndex int     `json:"prevLogIndex"`
	PrevLogTerm  int     `json:"prevLogTerm"`
	Entries      []Entry `json:"entries"`
	LeaderCommit int     `json:"leaderCommit"`
}

// AppendEntriesReply is also the reply to InstallSnapshot.
type AppendEntriesReply struct {
	Term    int  `json:"term"`
	Success bool `json:"success"`
	// Replies may be late or duplicated, so each says what it is about. With success: the last
	// index that matches the leader's log. Without: the index that the leader should send next.
	Index int `json:"index"`
}

type InstallSnapshot struct {
	Term     int      `json:"term"`
	Snapshot Snapshot `json:"snapshot"`
}

func (m RequestVote) MessageTerm() int        { return m.Term }
func (m RequestVoteReply) MessageTerm() int   { return m.Term }
func (m AppendEntries) MessageTerm() int      { return m.Term }
func (m AppendEntriesReply) MessageTerm() int { return m.Term }
func (m InstallSnapshot) MessageTerm() int    { return m.Term }

type Saved struct {
	CurrentTerm int       `json:"currentTerm"`
	VotedFor    string    `json:"votedFor"` // "" for nobody
	Log         []Entry   `json:"log"`
	Snapshot    *Snapshot `json:"snapshot"`
}

// Host calls your methods one at a time, so you need no lock and no goroutine.
type Host interface {
	ID() string
	// Peers are the other servers.
	Peers() []string
	// MaxEntries is the most entries to send in one message.
	MaxEntries() int
	// SnapshotEvery says after how many applied entries of the log to take a snapshot.
	SnapshotEvery() int
	// Send may lose, delay, duplicate or reorder a message.
	Send(to string, message Message)
	// Answer answers a client with the value of the counter after its command.
	Answer(command Command, counter int)
	// ResetElectionTimer postpones OnElectionTimeout to a random time, 150 to 300 ms from now.
	ResetElectionTimer()
	// Save replaces what is on the disk, atomically, and returns when that is durable.
	Save(state Saved)
	// Load returns what was last saved; nil on the first start.
	Load() *Saved
}
