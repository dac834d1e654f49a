// Wrong: the channel has no buffer, so a signal is dropped just before the worker waits.
package main

import "sync"

func main() {
	var mu sync.Mutex
	var pending []chan string
	wake := make(chan struct{}, 1)
	if wrong {
		wake = make(chan struct{})
	}
	go func() {
		for {
			mu.Lock()
			batch := pending
			pending = nil
			mu.Unlock()
			if len(batch) == 0 {
				<-wake
			}
			for _, done := range batch {
				done <- "ok"
			}
		}
	}()
	serve(func(_, _ string) string {
		done := make(chan string, 1)
		mu.Lock()
		pending = append(pending, done)
		mu.Unlock()
		select {
		case wake <- struct{}{}:
		default:
		}
		return <-done
	})
}
