// Wrong: a reader takes the read lock again, behind a writer that waits for the first one.
package main

import "sync"

var mu sync.RWMutex
var routes = map[string]string{"default": "0"}

func fallback() string {
	if wrong {
		mu.RLock()
		defer mu.RUnlock()
	}
	return routes["default"]
}

func resolve(path string) string {
	mu.RLock()
	defer mu.RUnlock()
	if backend, known := routes[path]; known {
		return backend
	}
	return fallback()
}

func main() {
	serve(func(verb, key string) string {
		if verb == "resolve" {
			return "backend " + resolve(key)
		}
		mu.Lock()
		defer mu.Unlock()
		routes["default"] = key
		return "ok"
	})
}
