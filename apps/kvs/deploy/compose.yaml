# Three nodes on one machine, snapshots in a bucket:
#   docker compose -f apps/kvs/deploy/compose.yaml up --build --detach
# Only for a new cluster, once. Until then the nodes wait, and are not healthy:
#   docker compose -f apps/kvs/deploy/compose.yaml exec n1 raftctl init
# Then:
#   docker compose -f apps/kvs/deploy/compose.yaml exec n1 kvs put greeting hello
# Their names are for the network of this file, so clients belong into it too. Health and metrics are at 127.0.0.1:9461 to :9463.
# For anything but a trial, give the bucket a password of its own (S3_USER, S3_PASSWORD).
x-bucket: &bucket
  AWS_ACCESS_KEY_ID: ${S3_USER:-kvs}
  AWS_SECRET_ACCESS_KEY: ${S3_PASSWORD:-kvs-trial-only}

x-node: &node
  image: kvs
  build:
    context: ../../..
    dockerfile: apps/kvs/deploy/Dockerfile
  # For the image's one platform, see the Dockerfile.
  platform: linux/amd64
  # Also after the machine was started anew.
  restart: unless-stopped
  depends_on:
    bucket:
      condition: service_completed_successfully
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
  <<: *bucket
  # An empty volume never creates a cluster.
  KVS_BOOTSTRAP: manual
  KVS_MEMBERS: n1=ws://n1:7001,n2=ws://n2:7001,n3=ws://n3:7001
  KVS_LISTEN: 0.0.0.0:7001
  # Only a cluster that was bootstrapped automatically needs it, to go back to an older build.
  KVS_CLUSTER_TOKEN: ${KVS_CLUSTER_TOKEN:-compose}
  KVS_SNAPSHOTS: s3://kvs-snapshots/compose
  KVS_S3_ENDPOINT: http://s3:9000
  KVS_S3_REGION: us-east-1
  KVS_S3_PATH_STYLE: "true"
  AWS_REQUEST_CHECKSUM_CALCULATION: WHEN_REQUIRED
  AWS_RESPONSE_CHECKSUM_VALIDATION: WHEN_REQUIRED

services:
  n1:
    <<: *node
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

  # Any S3 server will do.
  s3:
    image: minio/minio:RELEASE.2025-09-07T16-13-09Z
    command: ["server", "/data"]
    restart: unless-stopped
    environment:
      MINIO_ROOT_USER: ${S3_USER:-kvs}
      MINIO_ROOT_PASSWORD: ${S3_PASSWORD:-kvs-trial-only}
    volumes: ["s3:/data"]
    healthcheck:
      test: ["CMD", "mc", "ready", "local"]
      interval: 5s
      timeout: 5s
      retries: 10
  bucket:
    image: minio/minio:RELEASE.2025-09-07T16-13-09Z
    depends_on:
      s3:
        condition: service_healthy
    environment: *bucket
    entrypoint: ["/bin/sh", "-ec"]
    command:
      - mc alias set s3 http://s3:9000 "$$AWS_ACCESS_KEY_ID" "$$AWS_SECRET_ACCESS_KEY" && mc mb --ignore-existing s3/kvs-snapshots

volumes:
  n1:
  n2:
  n3:
  s3:
