# Three nodes on one machine:
#   docker compose -f apps/kvs/deploy/compose.yaml up --build --detach
# Only for a new cluster, once. Until then the nodes wait, and are not healthy:
#   docker compose -f apps/kvs/deploy/compose.yaml exec n1 raftctl init
# Then:
#   docker compose -f apps/kvs/deploy/compose.yaml exec n1 kvs put greeting hello
# Their names are for the network of this file, so clients belong into it too. Health and metrics are at 127.0.0.1:9461 to :9463.
# Each node keeps its snapshots in its volume. For a bucket, add KVS_SNAPSHOTS and the KVS_S3_* settings to x-settings.
x-node: &node
  image: kvs
  # The image comes from the build of n1, never from a registry.
  pull_policy: never
  # Also after the machine was started anew.
  restart: unless-stopped
  # More than --shutdown-timeout, which is 20 s.
  stop_grace_period: 30s
  init: true
  read_only: true
  tmpfs:
    - /tmp
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  healthcheck:
    test: ["CMD", "kvs", "health", "readyz"]
    interval: 5s
    timeout: 5s
    retries: 3
    start_period: 60s

x-settings: &settings
  KVS_MEMBERS: n1=ws://n1:7001,n2=ws://n2:7001,n3=ws://n3:7001
  KVS_LISTEN: 0.0.0.0:7001
  # No TLS and no tokens: whatever reaches a node may do everything. So publish ports only on 127.0.0.1.
  KVS_INSECURE: "true"
  # Only a cluster that was bootstrapped automatically needs it, to go back to an older build.
  KVS_CLUSTER_TOKEN: ${KVS_CLUSTER_TOKEN:-compose}

services:
  n1:
    <<: *node
    # Only one service builds. Compose runs all builds at once, and two builds of one tag collide.
    build:
      context: ../../..
      dockerfile: apps/kvs/deploy/Dockerfile
    environment:
      <<: *settings
      KVS_ID: n1
    ports: ["127.0.0.1:9461:9464"]
    volumes: ["n1:/data"]
  n2:
    <<: *node
    environment:
      <<: *settings
      KVS_ID: n2
    ports: ["127.0.0.1:9462:9464"]
    volumes: ["n2:/data"]
  n3:
    <<: *node
    environment:
      <<: *settings
      KVS_ID: n3
    ports: ["127.0.0.1:9463:9464"]
    volumes: ["n3:/data"]

volumes:
  n1:
  n2:
  n3:
