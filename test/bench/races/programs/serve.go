// A line server with a goroutine for each connection. Arguments: wrong|right host port folder.
package main

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"strings"
)

var wrong = os.Args[1] == "wrong"

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func serve(handle func(verb, key string) string) {
	must(0, os.Chdir(os.Args[4]))
	listener := must(net.Listen("tcp", os.Args[2]+":"+os.Args[3]))
	fmt.Println("listening")
	for {
		go func(conn net.Conn) {
			defer conn.Close()
			for lines := bufio.NewScanner(conn); lines.Scan(); {
				verb, key, _ := strings.Cut(lines.Text(), " ")
				fmt.Fprintln(conn, handle(verb, key))
			}
		}(must(listener.Accept()))
	}
}
