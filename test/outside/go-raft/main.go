// A linearizable key-value store on Raft, for Maelstrom's lin-kv workload. It keeps its state in
// memory, so it survives partitions and pauses, but no restart.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
)

type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

// Request is what a client asks for, and the command of a log entry.
type Request struct {
	Type   string `json:"type"`
	Client string `json:"client,omitempty"`
	MsgID  int    `json:"msg_id,omitempty"`
	Key    int    `json:"key"`
	Value  int    `json:"value,omitempty"`
	From   int    `json:"from,omitempty"`
	To     int    `json:"to,omitempty"`
}

type Fields = map[string]any

var (
	stdoutMu sync.Mutex
	stdout   = json.NewEncoder(os.Stdout)
)

func (r *Raft) send(dest string, body any) {
	stdoutMu.Lock()
	defer stdoutMu.Unlock()
	if err := stdout.Encode(Fields{"src": r.id, "dest": dest, "body": body}); err != nil {
		log.Fatal(err)
	}
}

func (r *Raft) reply(request Request, body Fields) {
	body["in_reply_to"] = request.MsgID
	r.send(request.Client, body)
}

func failure(code int, text string) Fields {
	return Fields{"type": "error", "code": code, "text": text}
}

func decode[T any](data []byte) (value T) {
	if err := json.Unmarshal(data, &value); err != nil {
		log.Fatal(err)
	}
	return value
}

type Store map[int]int

func (s Store) apply(request Request) Fields {
	value, exists := s[request.Key]
	switch {
	case request.Type == "write":
		s[request.Key] = request.Value
		return Fields{"type": "write_ok"}
	case !exists:
		return failure(20, "no such key")
	case request.Type == "read":
		return Fields{"type": "read_ok", "value": value}
	case value != request.From:
		return failure(22, "the key has another value")
	}
	s[request.Key] = request.To
	return Fields{"type": "cas_ok"}
}

func (r *Raft) handle(message Message) {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.report()
	switch request := decode[Request](message.Body); request.Type {
	case "request_vote":
		r.onRequestVote(message.Src, decode[RequestVote](message.Body))
	case "vote":
		r.onVote(message.Src, decode[Vote](message.Body))
	case "append_entries":
		r.onAppendEntries(message.Src, decode[AppendEntries](message.Body))
	case "appended":
		r.onAppended(message.Src, decode[Appended](message.Body))
	default:
		r.onRequest(message.Src, request)
	}
}

func main() {
	checkMistake()
	input := bufio.NewScanner(os.Stdin)
	if !input.Scan() {
		return
	}
	first := decode[Message](input.Bytes())
	setup := decode[struct {
		MsgID   int      `json:"msg_id"`
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
	}](first.Body)
	r := NewRaft(setup.NodeID, setup.NodeIDs)
	r.reply(Request{Client: first.Src, MsgID: setup.MsgID}, Fields{"type": "init_ok"})
	go r.run()
	for input.Scan() {
		go r.handle(decode[Message](input.Bytes()))
	}
}
