// Command lock takes a lock with zk.NewLock, for ForeignLocksIT. It prints "acquired", and releases the lock after the
// given time or on SIGTERM.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/samuel/go-zookeeper/zk"
)

func main() {
	if len(os.Args) != 5 || os.Args[2] != "lock" {
		log.Fatal("Expected the arguments SERVERS lock PATH SECONDS")
	}
	duration, err := time.ParseDuration(os.Args[4] + "s")
	check(err)
	connection, _, err := zk.Connect(strings.Split(os.Args[1], ","), 10*time.Second)
	check(err)
	defer connection.Close()

	lock := zk.NewLock(connection, os.Args[3], zk.WorldACL(zk.PermAll))
	check(lock.Lock())
	terminated, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	fmt.Println("acquired")
	select {
	case <-terminated.Done():
	case <-time.After(duration):
	}
	check(lock.Unlock())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
