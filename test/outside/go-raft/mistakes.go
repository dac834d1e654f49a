package main

import (
	"log"
	"os"
	"slices"
)

// The first argument names the mistake that the server makes. Without one it is correct.
var mistakes = []string{
	"votes-twice",           // grants a vote although it has voted in this term
	"votes-for-stale-log",   // does not compare the candidate's log with its own
	"ignores-previous-term", // checks only that its log reaches prevLogIndex
	"drops-timed-out-entry", // a leader removes the entries of requests that it gives up on
	"commits-unchecked",     // a follower commits up to the end of its log, not of the new entries
	"commits-on-minority",   // a leader takes n/2 copies for a majority
}

func checkMistake() {
	if len(os.Args) > 1 && !slices.Contains(mistakes, os.Args[1]) {
		log.Fatalf("unknown mistake %s; expected one of %v", os.Args[1], mistakes)
	}
}

func wrong(name string) bool {
	return len(os.Args) > 1 && os.Args[1] == name
}
