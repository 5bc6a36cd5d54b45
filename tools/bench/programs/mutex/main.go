// A closed loop of Lock and Unlock by the mutex of etcd's own client for Go. It mirrors src/lock/lock-load.ts.
//
// Prints a line when it begins to count, one when it ends, and then the latencies in milliseconds as a JSON array.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	endpoint := flag.String("endpoint", "", "host and port of the leader")
	connections := flag.Int("connections", 8, "clients, each with a connection")
	callers := flag.Int("concurrency", 1, "open calls")
	contended := flag.Bool("contended", false, "all callers wait for one lock")
	warmup := flag.Duration("warmup", 0, "load before it counts")
	duration := flag.Duration("duration", time.Second, "for how long it counts")
	flag.Parse()

	// The client retries without end, so the deadline ends this program if the cluster has gone.
	ctx, cancel := context.WithTimeout(context.Background(), *warmup+*duration+time.Minute)
	defer cancel()
	clients := make([]*clientv3.Client, *connections)
	for i := range clients {
		client, err := clientv3.New(clientv3.Config{Endpoints: []string{*endpoint}, Context: ctx})
		must(err)
		clients[i] = client
	}
	mutexes := make([]*concurrency.Mutex, *callers)
	sessions := make([]*concurrency.Session, len(clients))
	for i := range mutexes {
		at, name := i%len(clients), fmt.Sprintf("bench/%d", i)
		// The mutex is re-entrant within a session, so each waiter needs its own.
		if *contended || sessions[at] == nil {
			session, err := concurrency.NewSession(clients[at])
			must(err)
			sessions[at] = session
		}
		if *contended {
			name = "bench/0"
		}
		mutexes[i] = concurrency.NewMutex(sessions[at], name)
	}

	var counting, ended, held atomic.Bool
	var newest atomic.Int64
	var lanes sync.WaitGroup
	latencies := make([][]float64, len(mutexes))
	for i, mutex := range mutexes {
		lanes.Go(func() {
			for !ended.Load() {
				begun := time.Now()
				must(mutex.Lock(ctx))
				if *contended {
					if revision := mutex.Header().Revision; held.Swap(true) || newest.Swap(revision) >= revision {
						log.Fatal("the lock had two holders, or its revision did not grow")
					}
					runtime.Gosched()
					held.Store(false)
				}
				must(mutex.Unlock(ctx))
				if counting.Load() {
					latencies[i] = append(latencies[i], time.Since(begun).Seconds()*1000)
				}
			}
		})
	}
	time.Sleep(*warmup)
	counting.Store(true)
	fmt.Println("begin")
	time.Sleep(*duration)
	counting.Store(false)
	fmt.Println("end")
	ended.Store(true)
	lanes.Wait()
	all := slices.Concat(latencies...)
	if len(all) == 0 {
		log.Fatal("no call ended while it counted")
	}
	must(json.NewEncoder(os.Stdout).Encode(all))
}
