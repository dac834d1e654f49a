// A broadcast node. Its argument selects a variant: no-retry, panic, habits or spins.
package main

import (
	"context"
	"log"
	"os"
	"slices"
	"sync"
	"time"
)

var (
	node Node
	mu   sync.RWMutex
	seen = map[int]bool{}
)

func is(variant string) bool { return slices.Contains(os.Args, variant) }

func forward(peer string, value int) {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 500*time.Millisecond)
		err := node.Call(ctx, peer, Body{Type: "gossip", Message: &value})
		cancel()
		if err == nil || is("no-retry") {
			return
		}
		<-ticker.C
	}
}

func readValues() []int {
	mu.RLock()
	defer mu.RUnlock()
	if is("panic") {
		var missing *Node
		log.Print(missing.ID)
	}
	values := []int{}
	for value := range seen {
		values = append(values, value)
	}
	return values
}

func handle(m Message) {
	var reply Body
	switch m.Body.Type {
	case "broadcast", "gossip":
		mu.Lock()
		seen[checked(*m.Body.Message)] = true
		mu.Unlock()
		for _, peer := range node.IDs {
			if m.Body.Type == "broadcast" && peer != node.ID {
				go forward(peer, *m.Body.Message)
			}
		}
	case "read":
		values := readValues()
		reply.Messages = &values
	}
	node.Reply(m, reply)
}

func main() {
	if is("spins") {
		spin()
	}
	if is("habits") {
		habits()
	}
	if err := node.Run(handle); err != nil {
		log.Fatal(err)
	}
}
