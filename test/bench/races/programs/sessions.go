// Wrong: it does not look again after it has changed the read lock for the write lock.
package main

import "sync"

func main() {
	var mu sync.RWMutex
	sessions := map[string]bool{}
	serve(func(_, user string) string {
		mu.RLock()
		exists := sessions[user]
		mu.RUnlock()
		if exists {
			return "exists"
		}
		mu.Lock()
		defer mu.Unlock()
		if !wrong && sessions[user] {
			return "exists"
		}
		sessions[user] = true
		return "granted " + user
	})
}
