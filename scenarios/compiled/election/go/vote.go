package main

import "schism"

const ask, vote = 0, 1

var self, isCandidate uint32
var term byte

// A node votes in every term that it enters.
func enter(next byte, asCandidate uint32) {
	term, isCandidate = next, asCandidate
	// fix: schism.Write([]byte{term}, schism.Replace)
	schism.Observe(isCandidate, uint32(term), 0)
	schism.SetTimer(0, 150, 300)
}

func init() {
	schism.Export(schism.Core{
		Declaration: `{"messages": ["Ask", "Vote"], "timers": ["election"]}`,
		Start: func(id, nodes uint32) {
			self = id
			for _, record := range schism.Records() {
				term = record[0]
			}
			schism.SetTimer(0, 150, 300)
		},
		Timeout: func(timer uint32) {
			enter(term+1, 1)
			schism.Send(self%3+1, ask, []byte{term})
			schism.Send((self+1)%3+1, ask, []byte{term})
		},
		Receive: func(from, kind uint32, message []byte) {
			if kind == ask && message[0] > term {
				enter(message[0], 0)
				schism.Send(from, vote, message)
			} else if kind == vote && message[0] == term && isCandidate == 1 {
				schism.Observe(2, uint32(term), self) // Two of three: it leads.
			}
		},
	})
}

func main() {}
