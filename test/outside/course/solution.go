// A solution of the Raft course in Go.

package main

import "maps"

type Raft struct {
	Role        Role
	CurrentTerm int
	Log         []Entry
	Snapshot    *Snapshot
	CommitIndex int
	LastApplied int
	Machine     Machine

	host                  Host
	votedFor              string
	votes                 map[string]bool
	nextIndex, matchIndex map[string]int
}

func NewRaft(host Host) *Raft {
	r := &Raft{Role: Follower, Machine: Machine{Sessions: map[string]Session{}}, host: host}
	if saved := host.Load(); saved != nil {
		r.CurrentTerm, r.votedFor, r.Log = saved.CurrentTerm, saved.VotedFor, saved.Log
		if saved.Snapshot != nil {
			r.restore(*saved.Snapshot)
		}
	}
	return r
}

func (r *Raft) OnElectionTimeout() {
	r.Role, r.votedFor, r.votes = Candidate, r.host.ID(), map[string]bool{}
	r.CurrentTerm++
	r.save()
	for _, peer := range r.host.Peers() {
		r.host.Send(peer, RequestVote{r.CurrentTerm, r.lastIndex(), r.termAt(r.lastIndex())})
	}
	r.countVote(r.host.ID())
}

func (r *Raft) OnHeartbeat() {
	for _, peer := range r.host.Peers() {
		r.replicate(peer)
	}
}

func (r *Raft) OnCommand(command Command) {
	if r.Role == Leader {
		r.append(&command)
	}
}

func (r *Raft) OnMessage(from string, message Message) {
	if message.MessageTerm() > r.CurrentTerm {
		r.CurrentTerm, r.Role, r.votedFor = message.MessageTerm(), Follower, ""
		r.save()
	}
	isCurrent := message.MessageTerm() == r.CurrentTerm
	switch m := message.(type) {
	case RequestVote:
		r.onRequestVote(from, m)
	case RequestVoteReply:
		if isCurrent && m.VoteGranted && r.Role == Candidate {
			r.countVote(from)
		}
	case AppendEntriesReply:
		if isCurrent && r.Role == Leader {
			r.onAppendEntriesReply(from, m)
		}
	case AppendEntries:
		if r.follows(from, isCurrent) {
			r.onAppendEntries(from, m)
		}
	case InstallSnapshot:
		if r.follows(from, isCurrent) {
			r.onInstallSnapshot(from, m.Snapshot)
		}
	}
}

func (r *Raft) follows(from string, isCurrent bool) bool {
	if !isCurrent {
		r.reply(from, false, 0)
		return false
	}
	r.Role = Follower
	r.host.ResetElectionTimer()
	return true
}

func (r *Raft) onRequestVote(from string, m RequestVote) {
	ownTerm := r.termAt(r.lastIndex())
	isAsLong := m.LastLogIndex >= r.lastIndex()
	isUpToDate := m.LastLogTerm > ownTerm || (m.LastLogTerm == ownTerm && isAsLong)
	granted := m.Term == r.CurrentTerm && (r.votedFor == "" || r.votedFor == from) && isUpToDate
	if granted {
		r.votedFor = from
		r.save()
		r.host.ResetElectionTimer()
	}
	r.host.Send(from, RequestVoteReply{r.CurrentTerm, granted})
}

func (r *Raft) countVote(from string) {
	r.votes[from] = true
	if !r.isMajority(len(r.votes)) {
		return
	}
	r.Role, r.nextIndex, r.matchIndex = Leader, map[string]int{}, map[string]int{}
	for _, peer := range r.host.Peers() {
		r.nextIndex[peer] = r.lastIndex() + 1
	}
	r.append(nil)
}

func (r *Raft) append(command *Command) {
	r.Log = append(r.Log, Entry{r.CurrentTerm, command})
	r.save()
	r.OnHeartbeat()
	r.advanceCommit()
}

func (r *Raft) replicate(peer string) {
	previous := r.nextIndex[peer] - 1
	if previous < r.base() {
		r.host.Send(peer, InstallSnapshot{r.CurrentTerm, *r.Snapshot})
		return
	}
	entries := r.Log[previous-r.base():]
	entries = entries[:min(len(entries), r.host.MaxEntries())]
	message := AppendEntries{r.CurrentTerm, previous, r.termAt(previous), entries, r.CommitIndex}
	r.host.Send(peer, message)
}

func (r *Raft) onAppendEntries(from string, m AppendEntries) {
	if m.PrevLogIndex < r.base() {
		r.reply(from, true, r.base())
		return
	}
	if r.termAt(m.PrevLogIndex) != m.PrevLogTerm {
		r.reply(from, false, min(m.PrevLogIndex, r.lastIndex()+1))
		return
	}
	for i, entry := range m.Entries {
		if r.termAt(m.PrevLogIndex+1+i) != entry.Term {
			r.Log = append(r.Log[:m.PrevLogIndex+i-r.base()], m.Entries[i:]...)
			r.save()
			break
		}
	}
	lastNew := m.PrevLogIndex + len(m.Entries)
	r.commit(min(m.LeaderCommit, lastNew))
	r.reply(from, true, lastNew)
}

func (r *Raft) onAppendEntriesReply(from string, m AppendEntriesReply) {
	before := r.nextIndex[from]
	if m.Success {
		r.matchIndex[from] = max(r.matchIndex[from], m.Index)
	} else if m.Index > 0 {
		r.nextIndex[from] = min(before, m.Index)
	}
	r.nextIndex[from] = max(r.nextIndex[from], r.matchIndex[from]+1)
	r.advanceCommit()
	if r.nextIndex[from] != before && r.nextIndex[from] <= r.lastIndex() {
		r.replicate(from)
	}
}

func (r *Raft) advanceCommit() {
	for index := r.lastIndex(); index > r.CommitIndex; index-- {
		copies := 1
		for _, match := range r.matchIndex {
			if match >= index {
				copies++
			}
		}
		if r.termAt(index) == r.CurrentTerm && r.isMajority(copies) {
			r.commit(index)
		}
	}
}

func (r *Raft) commit(index int) {
	r.CommitIndex = max(r.CommitIndex, index)
	for ; r.LastApplied < r.CommitIndex; r.LastApplied++ {
		if command := r.Log[r.LastApplied-r.base()].Command; command != nil {
			r.apply(*command)
		}
	}
	if r.LastApplied-r.base() < r.host.SnapshotEvery() {
		return
	}
	snapshot := Snapshot{r.LastApplied, r.termAt(r.LastApplied), copyOf(r.Machine)}
	r.Log, r.Snapshot = r.Log[r.LastApplied-r.base():], &snapshot
	r.save()
}

func (r *Raft) apply(command Command) {
	if command.Sequence > r.Machine.Sessions[command.Client].Sequence {
		if command.Type == "add" {
			r.Machine.Counter++
		}
		r.Machine.Sessions[command.Client] = Session{command.Sequence, r.Machine.Counter}
	}
	session := r.Machine.Sessions[command.Client]
	if r.Role == Leader && session.Sequence == command.Sequence {
		r.host.Answer(command, session.Answer)
	}
}

func (r *Raft) onInstallSnapshot(from string, snapshot Snapshot) {
	index := snapshot.LastIncludedIndex
	if index > r.CommitIndex {
		if r.termAt(index) == snapshot.LastIncludedTerm {
			r.Log = r.Log[index-r.base():]
		} else {
			r.Log = nil
		}
		r.restore(snapshot)
		r.save()
	}
	r.reply(from, true, index)
}

func (r *Raft) restore(snapshot Snapshot) {
	r.Snapshot, r.Machine = &snapshot, copyOf(snapshot.Machine)
	r.CommitIndex, r.LastApplied = snapshot.LastIncludedIndex, snapshot.LastIncludedIndex
}

func copyOf(machine Machine) Machine {
	return Machine{machine.Counter, maps.Clone(machine.Sessions)}
}

func (r *Raft) reply(to string, success bool, index int) {
	r.host.Send(to, AppendEntriesReply{r.CurrentTerm, success, index})
}

func (r *Raft) save() {
	r.host.Save(Saved{r.CurrentTerm, r.votedFor, r.Log, r.Snapshot})
}

func (r *Raft) isMajority(count int) bool { return 2*count > len(r.host.Peers())+1 }
func (r *Raft) lastIndex() int            { return r.base() + len(r.Log) }

func (r *Raft) base() int {
	if r.Snapshot == nil {
		return 0
	}
	return r.Snapshot.LastIncludedIndex
}

// termAt is -1 where the log has no entry.
func (r *Raft) termAt(index int) int {
	switch {
	case index < r.base() || index > r.lastIndex():
		return -1
	case index > r.base():
		return r.Log[index-r.base()-1].Term
	case r.Snapshot != nil:
		return r.Snapshot.LastIncludedTerm
	}
	return 0
}
