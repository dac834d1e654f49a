// Your Raft. Sections and figures are those of the extended paper: https://raft.github.io/raft.pdf

package main

type Raft struct {
	// Schism reads these fields after every event. Keep their names, and add what you need.
	Role        Role
	CurrentTerm int
	// The entries after the snapshot. Without a snapshot, Log[0] has index 1.
	Log         []Entry
	Snapshot    *Snapshot
	CommitIndex int
	LastApplied int
	Machine     Machine

	host Host
}

func NewRaft(host Host) *Raft {
	r := &Raft{Role: Follower, Machine: Machine{Sessions: map[string]Session{}}, host: host}
	// Stage 3: restore what host.Load() returns.
	// Stage 5: restore the state machine from the snapshot.
	return r
}

// OnElectionTimeout is called on a follower or candidate whose election timer has run out.
func (r *Raft) OnElectionTimeout() {
	// Stage 1: become a candidate and ask host.Peers() for votes (§5.2).
}

// OnHeartbeat is called on a leader every 50 ms.
func (r *Raft) OnHeartbeat() {
	// Stage 1: send an empty AppendEntries to each peer.
	// Stage 2: include the entries that the peer lacks, at most host.MaxEntries() (§5.3).
	// Stage 5: send the snapshot if those entries are gone (§7).
}

// OnCommand is called on every server when a client sends a command. Only a leader should act.
func (r *Raft) OnCommand(command Command) {
	// Stage 2: append it. Once it is committed, apply it ("add" increments Machine.Counter) and
	// call host.Answer.
	// Stage 6: clients retry, but each command may take effect only once (§8).
}

func (r *Raft) OnMessage(from string, message Message) {
	// Stage 1: apply the rules for all servers (Figure 2) to message.MessageTerm().
	// Stage 3: call host.Save before you send a message that depends on a change.
	switch message.(type) {
	case RequestVote:
		// Stage 1: grant or refuse the vote. Stage 2: compare the logs first (§5.4.1).
	case RequestVoteReply:
		// Stage 1: count the vote, and become leader with a majority.
	case AppendEntries:
		// Stage 1: follow the leader. Stage 2: the five receiver steps of Figure 2.
	case AppendEntriesReply:
		// Stage 2: update nextIndex and matchIndex. Stage 4: when is an entry committed (§5.4.2)?
	case InstallSnapshot:
		// Stage 5: the receiver steps of Figure 13, for a snapshot in one piece.
	}
}
