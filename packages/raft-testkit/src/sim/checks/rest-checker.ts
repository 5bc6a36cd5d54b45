import type { ConsensusState } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { Kernel } from '../kernel/kernel.js';
import type { NetworkSettings } from '../network/network-settings.js';
import type { SimProcess } from '../kernel/process.js';
import type { Ledger } from './ledger.js';

/** The minimum number of elections that a host can run concurrently. */
const ELECTION_SLOTS = 16;

/** A node as this check sees it. */
export interface RestingNode {
  readonly index: number;
  readonly id: string;
  readonly process: SimProcess | undefined;
  group(index: number): { readonly failure: unknown; readonly consensusState: Readonly<ConsensusState> } | undefined;
}

export interface RestCheckerDeps {
  readonly kernel: Kernel;
  readonly nodes: readonly RestingNode[];
  readonly ledgers: readonly Ledger[];
  readonly network: { readonly settings: NetworkSettings; isCut(from: number, to: number): boolean };
}

/**
 * Checks that replicas rest only while that is valid. A resting follower needs a reachable leader of its term, and a
 * resting leader must have no successor. Otherwise the replica must wake within an election timeout plus message
 * delays. A follower or learner that is awake must give up an unreachable leader.
 */
export class RestChecker {
  readonly #deps: RestCheckerDeps;
  /** When each replica's state became invalid, by node and group. */
  readonly #since = new Map<string, number>();

  constructor(deps: RestCheckerDeps) {
    this.#deps = deps;
    this.#schedule();
  }

  #schedule(): void {
    this.#deps.kernel.quietly(25, () => {
      for (const node of this.#deps.nodes)
        for (const [group, ledger] of this.#deps.ledgers.entries()) this.#check(node, group, ledger);
      this.#schedule();
    });
  }

  #check(node: RestingNode, group: number, ledger: Ledger): void {
    const key = `${node.id} ${ledger.group}`;
    const { now } = this.#deps.kernel;
    const state = this.#runningState(node, group);
    if (state === undefined || this.#isValid(node, state, group, ledger)) {
      this.#since.delete(key);
      return;
    }
    const since = Math.max(this.#since.get(key) ?? now, this.#blockedLeaderRanAt(node, state, group));
    this.#since.set(key, since);
    if (now - since <= this.#gracePeriod(state)) return;
    const time = `${(now - since).toFixed(0)} ms`;
    if (state.leadership !== undefined || state.atRest)
      ledger.violate('rest', `${node.id} rests for ${time} without a reason, in term ${state.term}`);
    else if (now - since > this.#gracePeriod(state) + this.#electionDelay(state))
      ledger.violate('silent leader', `${node.id} follows ${String(state.leader)}, which has been silent for ${time}`);
  }

  /** The group's state, if its process is alive and it has not failed. */
  #livingState(node: RestingNode | undefined, group: number): Readonly<ConsensusState> | undefined {
    const found = node?.group(group);
    const isLiving = found !== undefined && found.failure === undefined && node?.process?.alive === true;
    return isLiving ? found.consensusState : undefined;
  }

  /** Like `#livingState`, but also undefined while the process is blocked and cannot notice anything. */
  #runningState(node: RestingNode, group: number): Readonly<ConsensusState> | undefined {
    return node.process?.blocked === true ? undefined : this.#livingState(node, group);
  }

  #isValid(node: RestingNode, state: Readonly<ConsensusState>, group: number, ledger: Ledger): boolean {
    if (state.leadership !== undefined)
      return state.leadership.heartbeatAt !== Infinity || ledger.newestLeadership <= state.term;
    if (state.atRest) return this.#leaderOf(node, state, group)?.blocked === false;
    // A removed member holds no election. Its group stops once the remaining entries are applied, which a hung disk
    // delays.
    if (state.stopped) return true;
    // With more groups than election slots, a group may wait for its slot as long as other elections take.
    if (state.leader === undefined || this.#deps.ledgers.length > ELECTION_SLOTS) return true;
    const leader = this.#hostOfLeader(state);
    return leader?.process !== undefined && !this.#deps.network.isCut(leader.index, node.index);
  }

  #hostOfLeader({ leader }: Readonly<ConsensusState>): RestingNode | undefined {
    const host = leader && hostOfReplica(leader);
    return this.#deps.nodes.find(({ id }) => id === host);
  }

  /** How much later a follower's election timer may fire, if its app has no state or is replaying its log. */
  #electionDelay({ options, lacksState }: Readonly<ConsensusState>): number {
    return 1.25 * (lacksState ? options.electionTimeoutMax : options.electionTimeoutMin);
  }

  /** The process of a follower's leader, if that leads its term and is not cut off from it. */
  #leaderOf(node: RestingNode, state: Readonly<ConsensusState>, group: number): SimProcess | undefined {
    const leader = this.#hostOfLeader(state);
    if (leader === undefined || leader === node || this.#deps.network.isCut(leader.index, node.index)) return undefined;
    const leading = this.#livingState(leader, group);
    return leading?.leadership !== undefined && leading.term === state.term ? leader.process : undefined;
  }

  /** A busy leader may be blocked at every check and still send heartbeats in between. A paused one has no turns. */
  #blockedLeaderRanAt(node: RestingNode, state: Readonly<ConsensusState>, group: number): number {
    return this.#leaderOf(node, state, group)?.lastTurnAt ?? -Infinity;
  }

  #gracePeriod({ options }: Readonly<ConsensusState>): number {
    const { delayMax, tailMax, noticeMax } = this.#deps.network.settings;
    return 1.5 * options.electionTimeoutMax + 5 * options.heartbeatInterval + 2 * (delayMax + tailMax) + noticeMax;
  }
}
