// A node for the kafka workload, written as the Gossip Glomers solutions are: a goroutine for each
// request, a log line for each message, and all logs and offsets in lin-kv.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
)

type body = map[string]any

type message struct {
	Src  string `json:"src"`
	Body struct {
		Type      string         `json:"type"`
		ID        int            `json:"msg_id"`
		InReplyTo int            `json:"in_reply_to"`
		Node      string         `json:"node_id"`
		Key       string         `json:"key"`
		Keys      []string       `json:"keys"`
		Msg       int            `json:"msg"`
		Offsets   map[string]int `json:"offsets"`
		Value     []int          `json:"value"`
	} `json:"body"`
}

var (
	lock    sync.Mutex
	self    string
	lastID  int
	waiting = map[int]chan message{}
)

func send(to string, content body) {
	lock.Lock()
	defer lock.Unlock()
	line, _ := json.Marshal(body{"src": self, "dest": to, "body": content})
	log.Printf("Sent %s", line)
	// Maelstrom's library for Go also makes two writes.
	os.Stdout.Write(line)
	os.Stdout.Write([]byte{'\n'})
}

func askStore(request body) message {
	reply := make(chan message, 1)
	lock.Lock()
	lastID++
	request["msg_id"], waiting[lastID] = lastID, reply
	lock.Unlock()
	send("lin-kv", request)
	return <-reply
}

func read(key string) []int {
	return askStore(body{"type": "read", "key": key}).Body.Value
}

// update returns the value that it has replaced.
func update(key string, change func([]int) []int) []int {
	for {
		old := read(key)
		swap := body{"type": "cas", "key": key, "from": old, "to": change(old), "create_if_not_exists": true}
		if askStore(swap).Body.Type == "cas_ok" {
			return old
		}
	}
}

func handle(m message) {
	reply := body{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.ID}
	switch m.Body.Type {
	case "init":
		self = m.Body.Node
	case "send":
		reply["offset"] = len(update("log "+m.Body.Key, func(old []int) []int { return append(old, m.Body.Msg) }))
	case "poll":
		found := map[string][][2]int{}
		for key, from := range m.Body.Offsets {
			for offset, msg := range read("log " + key) {
				if offset >= from {
					found[key] = append(found[key], [2]int{offset, msg})
				}
			}
		}
		reply["msgs"] = found
	case "commit_offsets":
		for key, offset := range m.Body.Offsets {
			update("committed "+key, func(old []int) []int {
				if old != nil && old[0] > offset {
					return old
				}
				return []int{offset}
			})
		}
	case "list_committed_offsets":
		offsets := map[string]int{}
		for _, key := range m.Body.Keys {
			for _, offset := range read("committed " + key) {
				offsets[key] = offset
			}
		}
		reply["offsets"] = offsets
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
		lock.Lock()
		reply := waiting[m.Body.InReplyTo]
		delete(waiting, m.Body.InReplyTo)
		lock.Unlock()
		if reply != nil {
			reply <- m
		} else {
			go handle(m)
		}
	}
}
