// Wrong: a group commit also confirms the records that arrived during its sync.
package main

import (
	"os"
	"strconv"
	"sync"
)

func main() {
	log := must(os.OpenFile(os.Args[4]+"/log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644))
	var mu sync.Mutex
	var buffer []byte
	synced, syncing := sync.NewCond(&mu), false
	end := int(must(log.Stat()).Size())
	durable := end
	serve(func(_, record string) string {
		mu.Lock()
		defer mu.Unlock()
		buffer = append(buffer, record+"\n"...)
		end += len(record) + 1
		mine := end
		for durable < mine {
			if syncing {
				synced.Wait()
				continue
			}
			batch, covered := buffer, end
			buffer, syncing = nil, true
			mu.Unlock()
			must(log.Write(batch))
			must(0, log.Sync())
			mu.Lock()
			if wrong {
				covered = end
			}
			durable, syncing = covered, false
			synced.Broadcast()
		}
		return "granted " + strconv.Itoa(mine)
	})
}
