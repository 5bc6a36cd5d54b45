"""Two members of Patroni agree by the store on who leads their database, while the store's own leader is killed.

Prints "ready" once it is under way, and at the end what is known then, as JSON.
"""
import inspect
import json
import os
import signal
import sys
import time

from patroni.dcs import get_dcs

TTL = 5
ROUNDS = 20
PATIENCE = 60


def member(name):
    terms = {"scope": "database", "name": name, "ttl": TTL, "loop_wait": 1, "retry_timeout": 20}
    etcd = {"hosts": sys.argv[1].split(",")}
    if "CLIENT_CA" in os.environ:
        etcd.update(protocol="https", cacert=os.environ["CLIENT_CA"])
        etcd.update(username=os.environ["CLIENT_USER"], password=os.environ["CLIENT_PASSWORD"])
    return get_dcs({**terms, "etcd3": etcd})


def renew(one, position):
    """The leader says that it is still there, and how far its database is; releases differ in what they want to know."""
    known = [one.get_cluster()] if "cluster" in inspect.signature(one.update_leader).parameters else []
    return one.update_leader(*known, position)


def leader_seen_by(one):
    leader = one.get_cluster().leader
    return leader and leader.name


def until(condition, what):
    end = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < end, what
        time.sleep(0.1)


# Patroni would wait forever for a store that refuses it.
signal.alarm(PATIENCE)
first, second = member("first"), member("second")
signal.alarm(0)
assert first.initialize(create_new=True, sysid="7")
assert not second.initialize(create_new=True, sysid="8"), "there is a database already"
for one in (first, second):
    assert one.touch_member({"state": "running", "role": "replica"})
assert first.attempt_to_acquire_leader()
assert not second.attempt_to_acquire_leader(), "there is a leader already"

for position in range(1, ROUNDS + 1):
    if position == ROUNDS // 4:
        print("ready", flush=True)
    assert renew(first, position), "the leader has kept its place"
    assert not second.attempt_to_acquire_leader(), "and nobody else gets it"
    time.sleep(0.05)

assert first.set_config_value(json.dumps({"ttl": TTL}))
until(lambda: second.get_cluster().config is not None, "the other member sees the configuration")

# It hands over, and the other one takes its place at once.
first.delete_leader(ROUNDS)
until(second.attempt_to_acquire_leader, "the next leader")
until(lambda: leader_seen_by(first) == "second", "the first member sees who leads")

# The second one falls silent: its place is free once its time is over, and not before.
assert renew(second, ROUNDS + 1)
silent = time.monotonic()
until(first.attempt_to_acquire_leader, "the place of a leader that says nothing more")
assert time.monotonic() - silent >= TTL - 0.5, "too early"

until(lambda: leader_seen_by(second) == "first", "the second member sees who leads")
print(json.dumps({"database": second.get_cluster().initialize}), flush=True)
# Patroni's threads go on.
os._exit(0)
