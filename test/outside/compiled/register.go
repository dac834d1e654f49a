// A register on n1 with a goroutine, garbage, a clock and chance; it panics at its 40th write.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"schism"
	"time"
)

var self uint32
var value = json.RawMessage("null")
var garbage []byte
var wishes, numbers = make(chan bool), make(chan int)

func start(id, nodes uint32) {
	self = id
	go func() {
		for range wishes {
			garbage = make([]byte, 1<<20)
			numbers <- rand.Int()
		}
	}()
}

func request(client, sequence uint32, text []byte) {
	var command struct{ Value json.RawMessage }
	json.Unmarshal(text, &command)
	if self != 1 {
		schism.Redirect(client, sequence, 1)
	} else if command.Value == nil {
		schism.Answer(client, sequence, string(value))
	} else {
		value = command.Value
		schism.Decide(schism.Write(value, schism.Replace), value)
		wishes <- true
		schism.Send(2, 0, fmt.Append(nil, time.Now().UnixMilli(), <-numbers))
		schism.Answer(client, sequence, "null")
	}
}

func persisted(write uint32) {
	if float64(write) == schism.Option("writes") {
		panic("all done")
	}
}

func init() {
	schism.Export(schism.Core{
		Declaration: `{"options": {"writes": 40}}`,
		Start:       start,
		Receive:     func(from, kind uint32, message []byte) { schism.CancelTimer(0) },
		Request:     request,
		Persisted:   persisted,
		Describe:    func(kind uint32, message []byte) string { return string(message) },
	})
}

func main() {}
