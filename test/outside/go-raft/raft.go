package main

import (
	"math/rand"
	"sync"
	"time"
)

const (
	tick            = 25 * time.Millisecond
	heartbeat       = 100 * time.Millisecond
	electionTimeout = 300 * time.Millisecond
	requestTimeout  = 500 * time.Millisecond
	maxBatch        = 8
)

type Entry struct {
	Term    int      `json:"term"`
	Command *Request `json:"command"` // nil in the first entry of a term
}

type Raft struct {
	mu    sync.Mutex
	id    string
	peers []string

	role        string
	term        int
	votedFor    string
	leader      string
	log         []Entry // log[0] is a placeholder
	commitIndex int
	store       Store

	votes      map[string]bool
	nextIndex  map[string]int
	matchIndex map[string]int
	waiting    map[int]time.Time // by index, since when a client has waited for this leader
	deadline   time.Time         // of the next election, or of a leader's next heartbeat

	reported    status
	changedFrom int
}

func NewRaft(id string, all []string) *Raft {
	r := &Raft{id: id, role: "follower", log: []Entry{{}}, store: Store{}, changedFrom: 1}
	for _, other := range all {
		if other != id {
			r.peers = append(r.peers, other)
		}
	}
	r.postponeElection()
	return r
}

func (r *Raft) lastIndex() int { return len(r.log) - 1 }

func (r *Raft) majority() int { return (len(r.peers)+1)/2 + 1 }

func (r *Raft) postponeElection() {
	r.deadline = time.Now().Add(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
}

func (r *Raft) run() {
	for range time.NewTicker(tick).C {
		r.mu.Lock()
		if time.Now().After(r.deadline) {
			if r.role == "leader" {
				r.expireRequests()
				r.replicate()
			} else {
				r.startElection()
			}
			r.report()
		}
		r.mu.Unlock()
	}
}

func (r *Raft) seeTerm(term int) {
	if term <= r.term {
		return
	}
	if r.role == "leader" {
		r.postponeElection()
	}
	r.role, r.term, r.votedFor, r.leader, r.waiting = "follower", term, "", "", nil
}

type RequestVote struct {
	Type      string `json:"type"`
	Term      int    `json:"term"`
	LastIndex int    `json:"last_index"`
	LastTerm  int    `json:"last_term"`
}

type Vote struct {
	Type    string `json:"type"`
	Term    int    `json:"term"`
	Granted bool   `json:"granted"`
}

func (r *Raft) startElection() {
	r.role, r.votedFor, r.leader, r.votes = "candidate", r.id, "", map[string]bool{}
	r.term++
	r.postponeElection()
	for _, peer := range r.peers {
		r.send(peer, RequestVote{"request_vote", r.term, r.lastIndex(), r.log[r.lastIndex()].Term})
	}
	r.onVote(r.id, Vote{Term: r.term, Granted: true})
}

func (r *Raft) onRequestVote(from string, m RequestVote) {
	r.seeTerm(m.Term)
	lastTerm := r.log[r.lastIndex()].Term
	isCurrent := m.LastTerm > lastTerm || m.LastTerm == lastTerm && m.LastIndex >= r.lastIndex()
	isFree := r.votedFor == "" || r.votedFor == from
	granted := m.Term == r.term &&
		(isFree || wrong("votes-twice")) &&
		(isCurrent || wrong("votes-for-stale-log"))
	if granted {
		r.votedFor = from
		r.postponeElection()
	}
	r.send(from, Vote{"vote", r.term, granted})
}

func (r *Raft) onVote(from string, m Vote) {
	r.seeTerm(m.Term)
	if r.role != "candidate" || m.Term != r.term || !m.Granted {
		return
	}
	r.votes[from] = true
	if len(r.votes) < r.majority() {
		return
	}
	r.role, r.leader, r.waiting = "leader", r.id, map[int]time.Time{}
	r.nextIndex, r.matchIndex = map[string]int{}, map[string]int{}
	for _, peer := range r.peers {
		r.nextIndex[peer] = len(r.log)
	}
	// Entries of earlier terms are committed only with one of this term.
	r.propose(nil)
}

// onRequest serves a client. A follower forwards a request once, and the leader replies.
func (r *Raft) onRequest(from string, request Request) {
	isForwarded := request.Client != ""
	if !isForwarded {
		request.Client = from
	}
	switch {
	case r.role == "leader":
		r.waiting[len(r.log)] = time.Now()
		r.propose(&request)
	case r.leader != "" && !isForwarded:
		r.send(r.leader, request)
	default:
		r.reply(request, failure(11, "no leader"))
	}
}

func (r *Raft) expireRequests() {
	for index := r.lastIndex(); index > r.commitIndex; index-- {
		since, isWaiting := r.waiting[index]
		if !isWaiting || time.Since(since) < requestTimeout {
			continue
		}
		delete(r.waiting, index)
		r.reply(*r.log[index].Command, failure(0, "no majority in time"))
		if wrong("drops-timed-out-entry") && index == r.lastIndex() {
			r.replaceFrom(index)
		}
	}
}
