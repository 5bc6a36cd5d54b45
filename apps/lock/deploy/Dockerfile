# syntax=docker/dockerfile:1
# From the root of the repository: docker build -f apps/lock/deploy/Dockerfile -t lock:0.5.0 .

# The default storage, wal, runs on every processor. --storage rocksdb needs x64.
FROM node:26-bookworm-slim AS build
WORKDIR /src
COPY . .
# The context has no .git. For --version, pass --build-arg LOL_COMMIT=$(git rev-parse HEAD).
ARG LOL_COMMIT
# No install script is needed.
RUN npm ci --ignore-scripts --no-audit --no-fund && npx tsc -b apps/lock apps/raftctl \
    && node tools/packaging/bundle.mjs /app lock raftctl

FROM node:26-bookworm-slim
ENV NODE_ENV=production \
    LOCK_DATA_DIR=/data \
    LOCK_HTTP_LISTEN=0.0.0.0:9464
COPY --from=build /app /app
RUN ln -s /app/node_modules/.bin/lock /app/node_modules/.bin/raftctl /usr/local/bin/ \
    && install -d -o node -g node -m 0700 /data
USER node
WORKDIR /data
VOLUME /data
# Peers and clients; health and metrics.
EXPOSE 7001 9464
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --retries=3 CMD ["lock", "health", "livez"]
ENTRYPOINT ["lock"]
CMD ["serve"]
