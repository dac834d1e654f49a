package main

import (
	"crypto/rand"
	"fmt"
	"log"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"os/user"
	"path/filepath"
	"runtime"
	"syscall"
	"time"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func expect[T comparable](actual, expected T) {
	if actual != expected {
		panic(fmt.Sprint("got ", actual, ", expected ", expected))
	}
}

// habits does what nodes commonly do beside their messages.
func habits() {
	id := make([]byte, 16)
	must(rand.Read(id))
	// Generators of ids look for a hardware address or a private IP address.
	interfaces := must(net.Interfaces())
	expect(len(must(interfaces[1].Addrs())) > 0 && len(interfaces[1].HardwareAddr) == 6, true)
	me := must(user.Current())
	slog.Info("start", "id", id, "host", must(os.Hostname()), "pid", os.Getpid(), "user", me,
		"interfaces", interfaces, "cpus", runtime.NumCPU(), "file", must(os.Executable()))
	expect(time.Unix(0, 0).In(must(time.LoadLocation("Asia/Tokyo"))).Hour(), 9)

	folder := must(os.MkdirTemp("", "node"))
	expect(os.MkdirAll("logs/old", 0o755), nil)
	for _, path := range []string{"/tmp/node.log", "logs/node.log", filepath.Join(folder, "log")} {
		os.Remove(path)
		file := must(os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644))
		log.New(file, "", 0).Print("started")
		expect(file.Sync(), nil)
		expect(file.Close(), nil)
		expect(os.Rename(path, path+".1"), nil)
		expect(string(must(os.ReadFile(path+".1"))), "started\n")
	}
	expect(os.RemoveAll(folder), nil)

	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGUSR1, syscall.SIGINT)
	expect(syscall.Kill(os.Getpid(), syscall.SIGUSR1), nil)
	expect(<-signals, os.Signal(syscall.SIGUSR1))
	expect(string(must(exec.Command("echo", "child").Output())), "child\n")
	runtime.GC()
}

// spin waits for a timer without ever blocking.
func spin() {
	timer := time.NewTimer(500 * time.Millisecond)
	for {
		select {
		case <-timer.C:
			return
		default:
		}
	}
}
