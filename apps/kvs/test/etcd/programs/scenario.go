// Session, mutex, election and watch of Go's clientv3, while the leader is killed.
//
// Prints "ready" once it is under way, and at the end what it wrote and saw, as JSON.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
)

const writes = 80

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	config := clientv3.Config{Endpoints: strings.Split(os.Args[1], ","), DialTimeout: 30 * time.Second}
	if file := os.Getenv("CLIENT_CA"); file != "" {
		pem, err := os.ReadFile(file)
		must(err)
		config.TLS = &tls.Config{RootCAs: x509.NewCertPool()}
		config.TLS.RootCAs.AppendCertsFromPEM(pem)
		config.Username, config.Password = os.Getenv("CLIENT_USER"), os.Getenv("CLIENT_PASSWORD")
	}
	client, err := clientv3.New(config)
	must(err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()

	session, err := concurrency.NewSession(client, concurrency.WithTTL(60))
	must(err)
	mutex := concurrency.NewMutex(session, "/mine")
	must(mutex.Lock(ctx))
	election := concurrency.NewElection(session, "/boss")
	must(election.Campaign(ctx, "me"))

	seen := []int{}
	complete := make(chan struct{})
	changes := client.Watch(ctx, "count/", clientv3.WithPrefix(), clientv3.WithCreatedNotify())
	created := <-changes
	must(created.Err())
	go func() {
		for told := range changes {
			must(told.Err())
			for _, event := range told.Events {
				n, err := strconv.Atoi(string(event.Kv.Value))
				must(err)
				seen = append(seen, n)
				if n == writes {
					close(complete)
					return
				}
			}
		}
		log.Fatal("the watch has ended")
	}()

	written := []int{}
	for n := 0; n < writes; n++ {
		if n == writes/4 {
			fmt.Println("ready")
		}
		// The one that was under way may have been done or not.
		if _, err := client.Put(ctx, fmt.Sprintf("count/%d", n), strconv.Itoa(n)); err == nil {
			written = append(written, n)
		}
	}
	_, err = client.Put(ctx, "count/end", strconv.Itoa(writes))
	must(err)
	select {
	case <-complete:
	case <-ctx.Done():
		log.Fatal("the last write was not seen")
	}

	leader, err := election.Leader(ctx)
	must(err)
	if string(leader.Kvs[0].Value) != "me" {
		log.Fatal("somebody else was elected")
	}
	select {
	case <-session.Done():
		log.Fatal("the session was lost")
	default:
	}
	must(mutex.Unlock(ctx))
	must(election.Resign(ctx))
	must(session.Close())
	must(json.NewEncoder(os.Stdout).Encode(map[string][]int{"written": written, "seen": seen}))
}
