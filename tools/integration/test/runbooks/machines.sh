# Nodes as child processes of one shell. $CLUSTER/ID stands for the machine of a node.
# Node number N listens on PORT + N, and serves health and metrics on PORT + 20 + N.

address() { echo "ws://127.0.0.1:$((PORT + $1))"; }

# settings ID NUMBER SETTING...
settings() {
  mkdir -p "$CLUSTER/$1"
  printf '%s\n' "KVS_ID=$1" "KVS_LISTEN=127.0.0.1:$((PORT + $2))" "KVS_HTTP_LISTEN=127.0.0.1:$((PORT + 20 + $2))" \
    "KVS_DATA_DIR=$CLUSTER/$1/data" KVS_BOOTSTRAP=manual "${@:3}" > "$CLUSTER/$1/kvs.env"
}

start() {
  ( set -a; . "$CLUSTER/$1/kvs.env"; exec kvs serve >> "$CLUSTER/$1/log" 2>&1 ) &
  echo $! > "$CLUSTER/$1/pid"
}

pid() { cat "$CLUSTER/$1/pid"; }
runs() { [ -f "$CLUSTER/$1/pid" ] && grep -qx "$(pid "$1")" <<< "$(jobs -pr)"; }

# Fails unless the node exits with 0. A removed node may have exited just before the signal.
stop() { kill -TERM "$(pid "$1")" || true; wait "$(pid "$1")"; }
crash() { kill -KILL "$(pid "$1")"; wait "$(pid "$1")" || true; }

# Waits until a node exits with an error, and prints that.
fails() { if wait "$(pid "$1")"; then return 1; fi; tail -n 20 "$CLUSTER/$1/log"; }

ready() {
  local url tries
  url=http://$(. "$CLUSTER/$1/kvs.env"; echo "$KVS_HTTP_LISTEN")/readyz
  for ((tries = 0; tries < 300; tries++)); do curl -fs -o /dev/null "$url" && return; sleep 0.2; done
  curl -sS --fail-with-body "$url"
}

# Stand-ins for the programs that would change this machine, or reach another one.

# Acts on the node in $MACHINE.
systemctl() {
  case "$*" in
    'start kvs') runs "$MACHINE" || { mkdir -p "$CLUSTER/$MACHINE/data"; start "$MACHINE"; } ;;
    'stop kvs') if runs "$MACHINE"; then stop "$MACHINE"; fi ;;
    # The signal may find a removed node in its exit, without handlers. For systemd, that is a success too.
    'disable --now kvs') systemctl stop kvs || [ $? = 143 ] ;;
    'restart kvs') systemctl stop kvs; systemctl start kvs ;;
    'reload kvs') kill -HUP "$(pid "$MACHINE")" ;;
    daemon-reload) ;;
    *) echo "no stand-in for: systemctl $*"; return 1 ;;
  esac
}

scp() { cp "$@"; }

# All nodes run as one user.
chown() { [ -e "${*: -1}" ]; }

# ssh -fN -L HOST:PORT:HOST:PORT JUMP_HOST
ssh() {
  node -e '
    const [net, { pipeline }] = [require("net"), require("stream")];
    const [, from, , to] = process.argv[1].split(":");
    const relay = (socket) => pipeline(socket, net.connect(to, "127.0.0.1"), socket, () => {});
    net.createServer(relay).listen(from, "127.0.0.1");
  ' "$3" &
}
