// Wrong: each call of the concurrent map is atomic, but a Load and then a Store are not.
package main

import (
	"sync"
	"time"
)

func main() {
	var leases sync.Map
	serve(func(_, name string) string {
		var held bool
		if !wrong {
			_, held = leases.LoadOrStore(name, time.Now())
		} else if _, held = leases.Load(name); !held {
			leases.Store(name, time.Now())
		}
		if held {
			return "held"
		}
		return "granted " + name
	})
}
