// A node for Maelstrom's unique-ids. With the argument "gap" it releases its lock too early.
package main

import (
	"encoding/json"
	"os"
	"sync"
	"time"
)

var lock sync.Mutex
var last int

func next() int {
	lock.Lock()
	defer lock.Unlock()
	id := last + 1
	if os.Args[1] == "gap" {
		lock.Unlock()
		lock.Lock()
	}
	last = id
	return id
}

func answer(client string, request map[string]any) {
	body := map[string]any{"type": request["type"].(string) + "_ok", "in_reply_to": request["msg_id"]}
	if request["type"] == "generate" {
		body["id"] = next()
	}
	json.NewEncoder(os.Stdout).Encode(map[string]any{"src": "n0", "dest": client, "body": body})
}

func main() {
	for i, began := 0, time.Now(); i < 10000; i++ {
		if time.Since(began) > 5*time.Millisecond {
			panic("reading the clock is slow")
		}
	}
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var message struct {
			Src  string
			Body map[string]any
		}
		input.Decode(&message)
		go answer(message.Src, message.Body)
	}
}
