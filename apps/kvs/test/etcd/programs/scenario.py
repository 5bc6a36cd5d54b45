"""Lock, lease, transaction and watch of Python's etcd3, while the leader is killed.

Prints "ready" once it is under way, and at the end what it wrote and saw, as JSON.
"""
import json
import os
import sys
import threading

import etcd3

host, port = sys.argv[1].rsplit(":", 1)
WRITES = 80

ca, user, password = (os.environ.get(name) for name in ("CLIENT_CA", "CLIENT_USER", "CLIENT_PASSWORD"))
client = etcd3.client(host=host, port=int(port), timeout=30, ca_cert=ca, user=user, password=password)
seen = []
complete = threading.Event()


def on_events(response):
    for event in response.events:
        seen.append(int(event.value))
    if seen and seen[-1] == WRITES:
        complete.set()


watch = client.add_watch_prefix_callback("count/", on_events)
lease = client.lease(60)
client.put("leased", "here", lease=lease)
lock = client.lock("mine", ttl=60)
assert lock.acquire(timeout=30)

written = []
for n in range(WRITES):
    if n == WRITES // 4:
        print("ready", flush=True)
    try:
        client.put(f"count/{n}", str(n))
        written.append(n)
    except etcd3.Etcd3Exception:
        pass  # The one that was under way may have been done or not.
client.put("count/end", str(WRITES))
assert complete.wait(60), "the last write was not seen"
client.cancel_watch(watch)

assert client.get("leased")[0] == b"here"
swapped, _ = client.transaction(
    compare=[client.transactions.value("leased") == "here"],
    success=[client.transactions.put("swapped", "yes")],
    failure=[],
)
assert swapped
assert lock.is_acquired()
assert lock.release()
lease.revoke()
assert client.get("leased")[0] is None
print(json.dumps({"written": written, "seen": seen}))
