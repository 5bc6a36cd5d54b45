package main

import (
	"io"
	"os"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
)

type emptyFSM struct{}

func (emptyFSM) Apply(*raft.Log) any                   { return nil }
func (f emptyFSM) Snapshot() (raft.FSMSnapshot, error) { return f, nil }
func (emptyFSM) Restore(io.ReadCloser) error           { return nil }
func (emptyFSM) Persist(sink raft.SnapshotSink) error  { return sink.Close() }
func (emptyFSM) Release()                              {}

// hashicorp/raft with raft-wal, which syncs each batch, behind a cache. The batches are as large as it allows.
func leadHashicorp(member int, folder string, addresses []string) func([]byte) error {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(addresses[member])
	config.LogLevel = "error"
	config.BatchApplyCh = true
	config.MaxAppendEntries = 1024
	check(os.MkdirAll(folder, 0o700))
	store := checked(wal.Open(folder))
	node := checked(raft.NewRaft(
		config,
		emptyFSM{},
		checked(raft.NewLogCache(4096, store)),
		store,
		checked(raft.NewFileSnapshotStore(folder, 1, io.Discard)),
		checked(raft.NewTCPTransport(addresses[member], nil, 3, 10*time.Second, io.Discard)),
	))
	if member == 0 {
		var servers []raft.Server
		for _, address := range addresses {
			servers = append(servers, raft.Server{ID: raft.ServerID(address), Address: raft.ServerAddress(address)})
		}
		check(node.BootstrapCluster(raft.Configuration{Servers: servers}).Error())
	}
	for !<-node.LeaderCh() {
	}
	return func(command []byte) error { return node.Apply(command, 0).Error() }
}
