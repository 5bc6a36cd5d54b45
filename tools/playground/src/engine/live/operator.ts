import { findMember } from '@lolraft/raft-core/internal';
import type { BaseSimCluster, SimNode } from '@lolraft/raft-testkit';
import type { Action, NodeActionType, NodeName } from '../../model.js';
import type { Recorder } from '../recording/recorder.js';
import { addressOf, Requests } from './requests.js';
import { MAX_TIME } from './settings.js';

/** Milliseconds between checks whether a node with a new disk may start. */
const POLL_INTERVAL = 20;

/** The text of each action's event. Requests have none here, because they record their own events. */
const EVENTS: Partial<Record<NodeActionType, string>> = {
  kill: 'is killed',
  restart: 'restarts',
  pause: 'is paused',
  resume: 'resumes',
  timeout: 'times out',
  isolate: 'is isolated',
  reconnect: 'is reconnected',
  wipe: 'restarts with an empty disk',
};

/** Carries out actions that `refusalOf` allows. */
export class Operator {
  readonly #cluster: BaseSimCluster;
  readonly #recorder: Recorder;
  readonly #requests: Requests;
  /** The nodes that the user has killed. A replacement that began earlier must not restart them. */
  readonly #killed = new Set<SimNode>();

  constructor(cluster: BaseSimCluster, recorder: Recorder) {
    this.#cluster = cluster;
    this.#recorder = recorder;
    this.#requests = new Requests(cluster, recorder);
  }

  perform(action: Action): void {
    const recorder = this.#recorder;
    if (action.type === 'write') {
      this.#requests.write(action.value, action.node);
    } else if (action.type === 'read') {
      this.#requests.read(action.node);
    } else if (action.type === 'healAll') {
      recorder.addEvent('All links are healed');
      this.#cluster.network.healAll();
    } else if (action.type === 'drop') {
      for (const { id, from, to, text } of recorder.traffic.inFlight())
        if (id === action.message) recorder.addEvent(`Dropped from ${from} to ${to}: ${text}`);
      recorder.traffic.drop(action.message);
    } else if ('a' in action) {
      recorder.addEvent(`The link between ${action.a} and ${action.b} is ${action.type === 'cut' ? 'cut' : 'healed'}`);
      this.#setLink(action.type, this.#node(action.a), this.#node(action.b));
    } else {
      const event = EVENTS[action.type];
      if (event !== undefined) recorder.addEvent(`${action.node} ${event}`);
      this.#performAt(action.type, this.#node(action.node));
    }
  }

  #performAt(type: NodeActionType, node: SimNode): void {
    const { id } = node;
    switch (type) {
      case 'kill':
        this.#killed.add(node);
        node.crash();
        break;
      case 'restart':
        this.#killed.delete(node);
        restart(node);
        break;
      case 'pause':
        node.process?.block(2 * MAX_TIME);
        break;
      case 'resume':
        node.process?.resume();
        break;
      case 'timeout':
        expireTimer(node);
        break;
      case 'snapshot':
        this.#requests.snapshot(id);
        break;
      case 'isolate':
        this.#setLinks('cut', node);
        break;
      case 'reconnect':
        this.#setLinks('heal', node);
        break;
      case 'wipe':
        node.loseDisk();
        // The node starts as with `--join`. Otherwise wiped nodes could bootstrap a second cluster, which the
        // invariants do not model.
        node.begins = 'joins';
        node.start();
        break;
      case 'replace':
        this.#renew(node);
        break;
      case 'add':
        if (node.group(0)?.failure !== undefined) node.crash();
        node.start();
        this.#requests.change(`add ${id}`, { type: 'add', id, address: addressOf(id), role: 'voter' });
        break;
      case 'remove':
        this.#requests.change(`remove ${id}`, { type: 'remove', id });
        break;
    }
  }

  /** Follows docs/membership.md: renews the member, and restarts it once the cluster has unbound its lost disk. */
  #renew(node: SimNode): void {
    const { kernel } = this.#cluster;
    let isPending = true;
    this.#killed.delete(node);
    this.#requests.change(`accept the new disk of ${node.id}`, { type: 'renew', id: node.id }, () => {
      isPending = false;
      // From here on, a stop of the node breaks an invariant again.
      if (node.group(0)?.consensusState.seated === true) node.lost = false;
    });
    const poll = (): void => {
      const leader = this.#cluster.leader()?.group(0)?.consensusState;
      const member = leader && findMember(leader.configuration, node.id);
      const isAccepted = member !== undefined && (member.store ?? node.disk.store) === node.disk.store;
      // A follower that still has the former configuration may refuse the node once more.
      const isStopped = node.process === undefined || node.group(0)?.failure !== undefined;
      if (isAccepted && isStopped && !this.#killed.has(node)) restart(node);
      if (isPending) kernel.after(POLL_INTERVAL, poll);
    };
    poll();
  }

  #setLinks(change: 'cut' | 'heal', node: SimNode): void {
    for (const { id, status } of this.#recorder.timeline.last.nodes)
      if (status !== 'spare' && id !== node.id) this.#setLink(change, node, this.#node(id));
  }

  #setLink(change: 'cut' | 'heal', a: SimNode, b: SimNode): void {
    this.#cluster.network[change](a.index, b.index);
    this.#cluster.network[change](b.index, a.index);
  }

  #node(name: NodeName): SimNode {
    return this.#cluster.node(this.#cluster.nodes.findIndex(({ id }) => id === name));
  }
}

function restart(node: SimNode): void {
  node.crash();
  node.start();
}

/** Moves the node's clock to its election deadline. Without leases, safety does not depend on clocks. */
function expireTimer(node: SimNode): void {
  const deadline = node.group(0)?.consensusState.electionAt;
  if (deadline !== undefined) node.clock?.jump(Math.max(0, deadline - node.clock.now()));
}
