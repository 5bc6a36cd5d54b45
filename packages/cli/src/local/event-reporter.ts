import type { NodeStatus } from '@lolraft/raft-core';
import type { LocalCluster, LocalEvents, LocalNode } from './local-cluster.js';
import { describeExit, type Exit } from './node-process.js';
import { killLine, seconds } from './text.js';

/** Prints the events of a local cluster as they happen. */
export class EventReporter implements LocalEvents {
  readonly #print: (text: string) => void;
  #cluster: LocalCluster | undefined;
  #leader: string | undefined;
  /** When the last known leader exited. */
  #leaderLostAt: number | undefined;

  /** @param print Receives one line for each notable event after `begin`. */
  constructor(print: (text: string) => void) {
    this.#print = print;
  }

  /** Starts reporting the events of this cluster. */
  begin(cluster: LocalCluster): void {
    this.#cluster = cluster;
    this.#leader = cluster.leader?.id;
  }

  onStatus(node: LocalNode, before: NodeStatus | undefined): void {
    const { status } = node;
    if (this.#cluster === undefined || status === undefined) return;
    if (status.role === 'leader' && (before?.role !== 'leader' || before.term !== status.term)) {
      const took =
        this.#leaderLostAt === undefined
          ? ''
          : `, ${seconds(performance.now() - this.#leaderLostAt)} after ${this.#leader ?? 'the last leader'} was gone`;
      this.#print(`${node.id} leads, in term ${status.term}${took}`);
      if (this.#leader !== node.id) this.#print(`to kill this leader too: ${killLine(node)}`);
      this.#leader = node.id;
      this.#leaderLostAt = undefined;
    } else if (hasChanged(status, before)) {
      const ofLeader = status.leader === undefined || status.leader === status.id ? '' : ` of ${status.leader}`;
      this.#print(`${node.id} is ${roleName(status)}${ofLeader}, in term ${status.term}`);
    }
    if (status.failure !== undefined) this.#print(`${node.id} has stopped: ${status.failure}`);
  }

  onExit(node: LocalNode, pid: number, exit: Exit): void {
    if (this.#cluster === undefined) return;
    if (node.id === this.#leader) this.#leaderLostAt = performance.now();
    this.#print(`${node.id} (process ${pid}) is gone: ${describeExit(exit)}. ${this.#howToRestart(node)}`);
  }

  #howToRestart({ logFile }: LocalNode): string {
    if (this.#cluster?.plan.storage === 'memory') return 'Its data was in memory, so it cannot come back.';
    // Windows has no SIGUSR2.
    if (!process.stdin.isTTY && process.platform === 'win32') return `Its log is ${logFile}`;
    const how = process.stdin.isTTY ? 'Press r' : `Run kill -USR2 ${process.pid}`;
    return `${how} to restart it; its log is ${logFile}`;
  }

  async restart(): Promise<void> {
    const cluster = this.#cluster;
    if (cluster === undefined) return;
    const { dead } = cluster;
    if (dead.length === 0) this.#print('all nodes are running');
    else if (cluster.plan.storage === 'memory')
      this.#print('nodes in memory cannot come back: end the cluster and start it again');
    else {
      for (const { id } of dead) {
        await cluster.startNode(id);
        this.#print(`${id} starts again, as process ${String(cluster.node(id).process?.pid)}`);
      }
    }
  }
}

/** Whether the role or the leader has changed. After a start or a vote, a follower does not yet know its leader. */
function hasChanged(status: NodeStatus, before: NodeStatus | undefined): boolean {
  if (before === undefined || before.role !== status.role) return true;
  return status.leader !== undefined && status.leader !== before.leader;
}

function roleName({ role }: NodeStatus): string {
  return role === 'follower' ? 'a follower' : role === 'leader' ? 'the leader' : 'a candidate';
}
