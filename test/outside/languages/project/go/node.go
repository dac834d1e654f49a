package main

import (
	"bufio"
	"context"
	"encoding/json"
	"log"
	"os"
	"sync"
)

type Body struct {
	Type      string   `json:"type"`
	MsgID     int      `json:"msg_id,omitempty"`
	InReplyTo int      `json:"in_reply_to,omitempty"`
	NodeID    string   `json:"node_id,omitempty"`
	NodeIDs   []string `json:"node_ids,omitempty"`
	Message   *int     `json:"message,omitempty"`
	Messages  *[]int   `json:"messages,omitempty"`
}

type Message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body Body   `json:"body"`
}

// Node reads messages, and handles each in a goroutine of its own.
type Node struct {
	ID      string
	IDs     []string
	mu      sync.Mutex
	lastID  int
	waiting map[int]chan Body
}

func (n *Node) Send(dest string, body Body) {
	line, _ := json.Marshal(Message{n.ID, dest, body})
	n.mu.Lock()
	defer n.mu.Unlock()
	log.Printf("sent %s", line)
	os.Stdout.Write(line)
	os.Stdout.Write([]byte{'\n'})
}

func (n *Node) Reply(request Message, body Body) {
	body.Type, body.InReplyTo = request.Body.Type+"_ok", request.Body.MsgID
	n.Send(request.Src, body)
}

// Call waits for the reply, or until the context ends.
func (n *Node) Call(ctx context.Context, dest string, body Body) error {
	reply := make(chan Body, 1)
	n.mu.Lock()
	n.lastID++
	body.MsgID = n.lastID
	n.waiting[body.MsgID] = reply
	n.mu.Unlock()
	n.Send(dest, body)
	select {
	case <-reply:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (n *Node) Run(handle func(Message)) error {
	n.waiting = map[int]chan Body{}
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var m Message
		if err := json.Unmarshal(lines.Bytes(), &m); err != nil {
			return err
		}
		log.Printf("received %s", lines.Bytes())
		switch {
		case m.Body.Type == "init":
			n.ID, n.IDs = m.Body.NodeID, m.Body.NodeIDs
			n.Reply(m, Body{})
		case m.Body.InReplyTo != 0:
			n.mu.Lock()
			n.waiting[m.Body.InReplyTo] <- m.Body
			delete(n.waiting, m.Body.InReplyTo)
			n.mu.Unlock()
		default:
			go handle(m)
		}
	}
	return lines.Err()
}
