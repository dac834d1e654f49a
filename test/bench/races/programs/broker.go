// Wrong: a subscriber leaves the topic while it holds its own lock, which publish takes second.
package main

import "sync"

type subscriber struct {
	sync.Mutex
	inbox []string
}

var topic sync.Mutex
var members = map[*subscriber]bool{}

func setMember(s *subscriber, active bool) {
	topic.Lock()
	defer topic.Unlock()
	members[s] = active
}

func (s *subscriber) leave() {
	if !wrong {
		setMember(s, false)
	}
	s.Lock()
	defer s.Unlock()
	s.inbox = nil
	if wrong {
		setMember(s, false)
	}
}

func publish(message string) {
	topic.Lock()
	defer topic.Unlock()
	for s, active := range members {
		if active {
			s.Lock()
			s.inbox = append(s.inbox, message)
			s.Unlock()
		}
	}
}

func main() {
	reader := &subscriber{}
	serve(func(verb, message string) string {
		if verb == "publish" {
			publish(message)
		} else {
			reader.leave()
			setMember(reader, true)
		}
		return "ok"
	})
}
