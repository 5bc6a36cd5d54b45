package main

import (
	"context"
	"io"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/statemachine"
)

const shard = 1

type emptyMachine struct{}

func (emptyMachine) Update(statemachine.Entry) (statemachine.Result, error) {
	return statemachine.Result{}, nil
}
func (emptyMachine) Lookup(any) (any, error) { return nil, nil }
func (emptyMachine) SaveSnapshot(io.Writer, statemachine.ISnapshotFileCollection, <-chan struct{}) error {
	return nil
}
func (emptyMachine) RecoverFromSnapshot(io.Reader, []statemachine.SnapshotFile, <-chan struct{}) error {
	return nil
}
func (emptyMachine) Close() error { return nil }

// dragonboat with its default log store, which syncs each batch, and without client sessions.
func leadDragonboat(member int, folder string, addresses []string) func([]byte) error {
	members := map[uint64]string{}
	for i, address := range addresses {
		members[uint64(i+1)] = address
	}
	id := uint64(member + 1)
	host := checked(dragonboat.NewNodeHost(
		config.NodeHostConfig{NodeHostDir: folder, RTTMillisecond: 100, RaftAddress: addresses[member]},
	))
	check(host.StartReplica(
		members,
		false,
		func(uint64, uint64) statemachine.IStateMachine { return emptyMachine{} },
		config.Config{ReplicaID: id, ShardID: shard, ElectionRTT: 10, HeartbeatRTT: 1},
	))
	for {
		leader, _, isKnown, err := host.GetLeaderID(shard)
		check(err)
		if isKnown && leader == id {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	session := host.GetNoOPSession(shard)
	return func(command []byte) error {
		deadline, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		_, err := host.SyncPropose(deadline, session, command)
		return err
	}
}
