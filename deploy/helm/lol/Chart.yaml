apiVersion: v2
name: lol
description: A Raft cluster of kvs, of the lock service, or of your own app
version: 0.5.0
kubeVersion: ">=1.27.0-0"
