# Starts three nodes of kvs, adds a fourth, declares the members in a file, and recovers from a lost majority.
members=n1=ws://127.0.0.1:7001,n2=ws://127.0.0.1:7002,n3=ws://127.0.0.1:7003
for n in n1 n2 n3; do kvs serve --id $n --members $members > $n.log & done

export RAFTCTL_ENDPOINTS=ws://127.0.0.1:7001,ws://127.0.0.1:7002 KVS_ENDPOINTS=ws://127.0.0.1:7001,ws://127.0.0.1:7002
kvs put greeting hello
raftctl status                          # the state that each node reports
raftctl members                         # the members, and how much of the log each has
raftctl metrics --all lol_raft_has_leader lol_raft_write_duration   # of every node
raftctl metrics --watch --count 2 --json lol_raft_proposals         # a line for each sample

cluster=$(raftctl info --json | node -p 'JSON.parse(require("fs").readFileSync(0)).cluster')
kvs serve --id n4 --cluster-id $cluster --listen 127.0.0.1:7004 > n4.log &
raftctl add n4 ws://127.0.0.1:7004      # a learner first, a voter once it has caught up

cat > cluster.json <<END
{ "cluster": "$cluster",
  "members": [
    { "id": "n1", "address": "ws://127.0.0.1:7001" },
    { "id": "n2", "address": "ws://127.0.0.1:7002", "priority": 10 },
    { "id": "n4", "address": "ws://127.0.0.1:7004" } ] }
END
raftctl plan cluster.json               # what is to change, in which steps
raftctl apply cluster.json --yes        # n3 is removed, n2 preferred
raftctl plan cluster.json --exit-code   # 0: the membership is as declared

raftctl transfer n2                     # n2 leads
raftctl tune --all compaction.entries=50000
raftctl config --node n1

kill $(jobs -p); wait                   # now imagine that n1 and n4 are lost, with all they had
raftctl log verify data/n2
raftctl recover data/n2 --into data/n2-recovered --yes-i-know > recovered.txt
recovered=$(sed -n 's/.* is now cluster \([0-9a-f]*\),.*/\1/p' recovered.txt)
kvs serve --id n2 --cluster-id $recovered --data-dir data/n2-recovered --listen 127.0.0.1:7002 > n2.log &
export KVS_ENDPOINTS=ws://127.0.0.1:7002
kvs get greeting                        # hello, from a cluster of one, which may grow again
kill $(jobs -p); wait
