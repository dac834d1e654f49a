package main

import "time"

type AppendEntries struct {
	Type      string  `json:"type"`
	Term      int     `json:"term"`
	PrevIndex int     `json:"prev_index"`
	PrevTerm  int     `json:"prev_term"`
	Commit    int     `json:"commit"`
	Entries   []Entry `json:"entries,omitempty"`
}

type Appended struct {
	Type    string `json:"type"`
	Term    int    `json:"term"`
	Success bool   `json:"success"`
	Next    int    `json:"next"` // the index that the follower wants next
}

func (r *Raft) propose(command *Request) {
	r.replaceFrom(len(r.log), Entry{r.term, command})
	r.replicate()
	r.advanceCommit()
}

func (r *Raft) replicate() {
	r.deadline = time.Now().Add(heartbeat - tick/2)
	for _, peer := range r.peers {
		r.sendEntries(peer)
	}
}

// sendEntries assumes that they arrive. A refusal moves nextIndex back.
func (r *Raft) sendEntries(peer string) {
	next := min(r.nextIndex[peer], len(r.log))
	entries := r.log[next:min(next+maxBatch, len(r.log))]
	r.nextIndex[peer] = next + len(entries)
	r.send(peer, AppendEntries{"append_entries", r.term, next - 1, r.log[next-1].Term, r.commitIndex, entries})
}

func (r *Raft) onAppendEntries(from string, m AppendEntries) {
	r.seeTerm(m.Term)
	answer := func(success bool, next int) { r.send(from, Appended{"appended", r.term, success, next}) }
	if m.Term < r.term {
		answer(false, len(r.log))
		return
	}
	r.role, r.leader = "follower", from
	r.postponeElection()
	if m.PrevIndex > r.lastIndex() {
		answer(false, len(r.log))
		return
	}
	if term := r.log[m.PrevIndex].Term; term != m.PrevTerm && !wrong("ignores-previous-term") {
		first := m.PrevIndex
		for r.log[first-1].Term == term {
			first--
		}
		answer(false, first)
		return
	}
	for i, entry := range m.Entries {
		if index := m.PrevIndex + 1 + i; index > r.lastIndex() || r.log[index].Term != entry.Term {
			r.replaceFrom(index, m.Entries[i:]...)
			break
		}
	}
	checked := m.PrevIndex + len(m.Entries)
	answer(true, checked+1)
	if wrong("commits-unchecked") {
		checked = r.lastIndex()
	}
	r.commit(min(m.Commit, checked))
}

func (r *Raft) onAppended(from string, m Appended) {
	r.seeTerm(m.Term)
	if r.role != "leader" || m.Term != r.term {
		return
	}
	if m.Success {
		r.matchIndex[from] = max(r.matchIndex[from], m.Next-1)
		r.advanceCommit()
	} else {
		r.nextIndex[from] = max(m.Next, r.matchIndex[from]+1)
	}
	if r.nextIndex[from] <= r.lastIndex() {
		r.sendEntries(from)
	}
}

func (r *Raft) advanceCommit() {
	needed := r.majority()
	if wrong("commits-on-minority") {
		needed--
	}
	for index := r.lastIndex(); index > r.commitIndex && r.log[index].Term == r.term; index-- {
		copies := 1
		for _, peer := range r.peers {
			if r.matchIndex[peer] >= index {
				copies++
			}
		}
		if copies >= needed {
			r.commit(index)
		}
	}
}

// commit applies the entries up to index, and answers the clients that wait for them here.
func (r *Raft) commit(index int) {
	for r.commitIndex < index {
		r.commitIndex++
		command := r.log[r.commitIndex].Command
		if command == nil {
			continue
		}
		result := r.store.apply(*command)
		if _, isWaiting := r.waiting[r.commitIndex]; isWaiting {
			delete(r.waiting, r.commitIndex)
			r.reply(*command, result)
		}
	}
}
