// A broadcast node, written as the Gossip Glomers solutions are: a goroutine for each message, and
// a log line for each that it receives or sends. It forwards a new value once, so a partition loses
// it. With the argument "retry" it sends the value again until the neighbour confirms it.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
	"time"
)

type message struct {
	Src  string `json:"src"`
	Body struct {
		Type      string              `json:"type"`
		ID        int                 `json:"msg_id"`
		InReplyTo int                 `json:"in_reply_to"`
		Node      string              `json:"node_id"`
		Topology  map[string][]string `json:"topology"`
		Message   int                 `json:"message"`
	} `json:"body"`
}

var (
	lock       sync.Mutex
	self       string
	neighbours []string
	values     = []int{}
	seen       = map[int]bool{}
	lastID     int
	waiting    = map[int]bool{}
	retries    = len(os.Args) > 1 && os.Args[1] == "retry"
)

func send(to string, body map[string]any) {
	line, _ := json.Marshal(map[string]any{"src": self, "dest": to, "body": body})
	log.Printf("Sent %s", line)
	os.Stdout.Write(append(line, '\n'))
}

func forward(to string, value int) {
	lock.Lock()
	defer lock.Unlock()
	lastID++
	id := lastID
	for waiting[id] = true; waiting[id]; {
		send(to, map[string]any{"type": "broadcast", "message": value, "msg_id": id})
		if !retries {
			return
		}
		lock.Unlock()
		time.Sleep(500 * time.Millisecond)
		lock.Lock()
	}
}

func handle(m message) {
	lock.Lock()
	defer lock.Unlock()
	reply := map[string]any{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.ID}
	switch m.Body.Type {
	case "init":
		self = m.Body.Node
	case "topology":
		neighbours = m.Body.Topology[self]
	case "read":
		reply["messages"] = values
	case "broadcast_ok":
		delete(waiting, m.Body.InReplyTo)
		return
	case "broadcast":
		if !seen[m.Body.Message] {
			seen[m.Body.Message] = true
			values = append(values, m.Body.Message)
			for _, neighbour := range neighbours {
				if neighbour != m.Src {
					go forward(neighbour, m.Body.Message)
				}
			}
		}
	}
	send(m.Src, reply)
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		log.Printf("Received %s", lines.Bytes())
		var m message
		if err := json.Unmarshal(lines.Bytes(), &m); err != nil {
			log.Fatal(err)
		}
		go handle(m)
	}
}
