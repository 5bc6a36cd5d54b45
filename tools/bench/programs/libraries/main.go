// One member of a cluster of another Raft library. Arguments: the library, the member's number from 0, its folder, and
// the addresses and the phases as JSON. The leader writes in its own process, and prints one line for each phase.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"
)

type phase struct {
	Bytes, Concurrency int
	Milliseconds       time.Duration
}

// A function that starts a member, and returns once it leads. Its result commits and applies one command.
type library func(member int, folder string, addresses []string) (write func(command []byte) error)

var libraries = map[string]library{"hashicorp": leadHashicorp, "dragonboat": leadDragonboat}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func checked[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	var addresses []string
	var phases []phase
	check(json.Unmarshal([]byte(os.Args[4]), &addresses))
	check(json.Unmarshal([]byte(os.Args[5]), &phases))
	write := libraries[os.Args[1]](checked(strconv.Atoi(os.Args[2])), os.Args[3], addresses)
	for _, each := range phases {
		fmt.Printf("result %s\n", checked(json.Marshal(measure(write, each))))
	}
	select {}
}

func measure(write func([]byte) error, load phase) map[string]float64 {
	begun := time.Now()
	lanes := make([][]time.Duration, load.Concurrency)
	var running sync.WaitGroup
	for lane := range lanes {
		running.Go(func() {
			// The libraries may keep a command, so it never changes.
			command := make([]byte, load.Bytes)
			for sent := time.Now(); sent.Sub(begun) < load.Milliseconds*time.Millisecond; sent = time.Now() {
				check(write(command))
				lanes[lane] = append(lanes[lane], time.Since(sent))
			}
		})
	}
	running.Wait()
	seconds := time.Since(begun).Seconds()
	latencies := slices.Concat(lanes...)
	slices.Sort(latencies)
	return map[string]float64{
		"rate": float64(len(latencies)) / seconds,
		"p99":  latencies[len(latencies)*99/100].Seconds() * 1000,
	}
}
