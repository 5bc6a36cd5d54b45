import { type Configuration, type ConsensusState, type GroupId } from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import type { BaseSimCluster, SimNode } from '@lolraft/raft-testkit';
import { groupNameOf } from '@lolraft/raft-testkit/internal';
import type { EntryView } from '../../model.js';
import { describeFailure } from '../live/failures.js';
import { describeEntry } from './describe.js';
import { type NodeState, reuse } from './state.js';

const MAX_ENTRIES = 64;

/** The key of `x` among the registers of the simulator's app. */
export const REGISTER = 0;

type Consensus = Readonly<ConsensusState> | undefined;

/** Reads one replica: from the memory of its process, or else from its disk. It changes nothing. */
export class NodeReader {
  readonly #cluster: BaseSimCluster;
  readonly #node: SimNode;
  readonly #group: number;
  readonly #groupId: GroupId;
  readonly #isReplay: boolean;
  #last: NodeState | undefined;

  constructor(cluster: BaseSimCluster, node: SimNode, group: number, isReplay: boolean) {
    this.#cluster = cluster;
    this.#node = node;
    this.#group = group;
    this.#groupId = groupNameOf(group);
    this.#isReplay = isReplay;
  }

  /** Returns the same object as long as nothing has changed. */
  read(configuration: Configuration | undefined): NodeState {
    const node = this.#node;
    const state = node.group(this.#group)?.consensusState;
    const stored = node.disk.group(this.#groupId)?.state;
    const status = this.#status();
    const active = status === 'stopped' ? undefined : state;
    const hardState = state ?? stored?.hardState;
    const snapshot = (state ?? stored)?.snapshot;
    const disk = this.#disk(configuration);
    const wasRemoved = this.#cluster.ledgers[this.#group]?.wasRemoved(node.id) ?? false;
    this.#last = reuse<NodeState>(this.#last, {
      id: node.id,
      status,
      note: this.#note(disk, wasRemoved),
      role: active?.role ?? 'follower',
      membership: this.#membership(configuration),
      term: hardState?.term ?? 0,
      votedFor: hardState?.votedFor,
      votes: votesOf(active),
      timer: this.#timer(active),
      log: this.#log(state),
      lastIndex: (state?.log ?? stored)?.lastIndex ?? 0,
      commit: Math.max((state ?? stored)?.commitIndex ?? 0, snapshot?.index ?? 0),
      snapshot:
        snapshot !== undefined && snapshot.index > 0 ? { index: snapshot.index, term: snapshot.term } : undefined,
      value: this.#isReplay ? undefined : node.app(this.#group)?.peek(REGISTER),
      peers: peersOf(active),
      disk,
      wasRemoved,
    });
    return this.#last;
  }

  #status(): NodeState['status'] {
    const { process, begins } = this.#node;
    if (process === undefined)
      return begins === 'joins' && (this.#last?.status ?? 'spare') === 'spare' ? 'spare' : 'down';
    if (this.#node.group(this.#group)?.failure !== undefined) return 'stopped';
    return process.paused ? 'paused' : 'running';
  }

  #disk(configuration: Configuration | undefined): NodeState['disk'] {
    const store = configuration && findMember(configuration, this.#node.id)?.store;
    if (store === undefined) return 'unbound';
    return store === this.#node.disk.store ? 'bound' : 'lost';
  }

  #membership(configuration: Configuration | undefined): NodeState['membership'] {
    const { id, begins } = this.#node;
    if (configuration === undefined) return begins === 'founds' ? 'voter' : 'none';
    if (findMember(configuration, id) === undefined) return 'none';
    return configuration.learners.some((learner) => learner.id === id) ? 'learner' : 'voter';
  }

  #note(disk: NodeState['disk'], wasRemoved: boolean): string | undefined {
    if (wasRemoved) return 'It was removed, and its disk cannot be used again.';
    if (disk === 'lost')
      return 'It has lost its log and its vote, so it takes no part until a majority accepts its new disk.';
    const failure = this.#node.group(this.#group)?.failure;
    // A replay is for debugging, which needs the whole message.
    return failure && (this.#isReplay ? failure.message : `It stopped: ${describeFailure(failure)}.`);
  }

  #timer(state: Consensus): NodeState['timer'] {
    const { clock } = this.#node;
    if (state === undefined || clock === undefined || state.electionAt === Infinity || !state.isElectable())
      return undefined;
    const until = clock.trueTimeOf(state.electionAt);
    return this.#last?.timer?.until === until ? this.#last.timer : { from: this.#cluster.now, until };
  }

  #log(state: Consensus): readonly EntryView[] {
    const image = this.#node.disk.group(this.#groupId);
    const log = state?.log ?? image;
    if (log === undefined) return [];
    const firstStored = image?.state?.firstIndex ?? 1;
    const first = Math.max(
      state === undefined ? firstStored : state.log.baseIndex + 1,
      log.lastIndex - MAX_ENTRIES + 1,
    );
    const before = this.#last?.log ?? [];
    const offset = before[0]?.index ?? 0;
    // By the log matching property, logs with the same last entry are equal.
    const newest = before.at(-1);
    if (offset === first && newest?.index === log.lastIndex && newest.term === log.termAt(newest.index)) return before;
    return Array.from({ length: log.lastIndex - first + 1 }, (_, i): EntryView => {
      const index = first + i;
      const term = log.termAt(index) ?? 0;
      const known = before[index - offset];
      if (known?.term === term) return known;
      const isStored = image !== undefined && index >= firstStored && index <= image.lastIndex;
      const batch =
        state?.log.cached(index, index, Infinity) ?? (isStored ? image.read(index, index, Infinity) : undefined);
      if (batch === undefined) return { index, term, kind: 'other', label: '', text: 'neither in memory nor on disk' };
      return { index, term, ...describeEntry(batch.entry(index), this.#isReplay) };
    });
  }
}

function votesOf(state: Consensus): NodeState['votes'] {
  if (state?.role !== 'candidate' && state?.role !== 'preCandidate') return [];
  return [...state.votes].flatMap(([id, granted]) => (granted ? [id] : [])).sort();
}

function peersOf(state: Consensus): NodeState['peers'] {
  return [...(state?.leadership?.peers ?? [])].map(([id, peer]) => ({
    id,
    match: peer.matchIndex,
    next: peer.nextIndex,
  }));
}
