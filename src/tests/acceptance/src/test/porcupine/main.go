// Command porcupine checks a run of the locks' fault test with Porcupine, which knows nothing of Roster: is there an order
// of all grants and ends in which no lock has two holders and the fencing tokens of its exclusive holders grow?
//
//	go run -mod=mod . ../../../target/lock-faults/holds-*.txt
package main

import (
	"fmt"
	"math"
	"os"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

// step is what happened to a lock: a grant, or its end.
type step struct {
	acquisition int
	ends        bool
	shared      bool
	token       int64
}

// state is that of one lock. The holders are a set, written as text so that states can be compared.
type state struct {
	holders   string
	exclusive bool
	token     int64
}

var model = porcupine.Model{
	Init: func() interface{} { return state{} },
	Step: func(before, input, _ interface{}) (bool, interface{}) {
		now, next := before.(state), input.(step)
		name := fmt.Sprintf("<%d>", next.acquisition)
		switch {
		case next.ends:
			now.holders = strings.Replace(now.holders, name, "", 1)
			return now.holders != before.(state).holders, now
		case next.shared:
			ok := now.holders == "" || !now.exclusive
			return ok, state{holders: now.holders + name, token: now.token}
		default:
			ok := now.holders == "" && next.token > now.token
			return ok, state{holders: name, exclusive: true, token: next.token}
		}
	},
}

// read gives the history of each lock. An end is known from the holder's side only: the lock service may see it at any time
// after the holder's own deadline or release.
func read(file string) (map[string][]porcupine.Operation, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	histories := map[string][]porcupine.Operation{}
	for _, line := range strings.Split(strings.TrimSpace(string(text)), "\n") {
		var lock string
		var grant step
		var called, granted, ended int64
		if _, err := fmt.Sscan(line, &lock, &grant.acquisition, &grant.shared, &grant.token, &called, &granted, &ended); err != nil {
			return nil, fmt.Errorf("%q: %w", line, err)
		}
		end := step{acquisition: grant.acquisition, ends: true}
		histories[lock] = append(histories[lock],
			porcupine.Operation{Input: grant, Call: called, Return: granted},
			porcupine.Operation{Input: end, Call: ended, Return: math.MaxInt64})
	}
	return histories, nil
}

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "which files holds-*.txt?")
		os.Exit(2)
	}
	broken := false
	for _, file := range os.Args[1:] {
		histories, err := read(file)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(2)
		}
		for lock, history := range histories {
			result := porcupine.CheckOperationsTimeout(model, history, 10*time.Minute)
			fmt.Printf("%s: %s with %d grants: %s\n", file, lock, len(history)/2, result)
			broken = broken || result != porcupine.Ok
		}
	}
	if broken {
		os.Exit(1)
	}
}
