import { WATCH_DESCRIPTORS, WATCH_METHODS, WATCH_SERVICE } from '@lolraft/kvs-client/internal';
import {
  AbortedError,
  ClosedError,
  DEFAULT_GROUP,
  type GroupId,
  GroupNotFoundError,
  InternalError,
  groupId,
  type MethodContext,
  type MountedService,
  OverloadedError,
  RaftError,
  type RaftGroup,
  type RaftHost,
  UnavailableError,
} from '@lolraft/raft-core';
import type { KvsAppOptions } from '../../machine/app.js';
import { STATS_QUERY } from '../../machine/state/stats-query.js';
import type { Store } from '../../machine/state/store.js';
import { checkNotInRepair } from '../repair.js';
import { checkHasUser } from '../../machine/users/requests.js';
import type { ShardedKvsAppOptions } from '../../shards/sharded-app.js';
import { LeaderContact } from './leader-contact.js';
import type { CoverageLookup } from './coverage.js';
import { WatchHub } from './watch-hub.js';
import { WatchStream } from './watch-stream.js';

/** The interval of progress notifications. */
const PROGRESS_INTERVAL_MS = 5_000;
/** @limit Bytes of memory for the watches of a node: about 130,000 watches with short keys. */
const MAX_BYTES = 128 * 1024 * 1024;

/** A watch stream of any API. */
export interface GroupStream {
  /** Set when the node loses or regains contact with a leader. Short losses are not reported. */
  set hasLeader(hasLeader: boolean);
  /** Ends the stream, because the group does not run here any more, or its replica waits for a repair. */
  fail(error: Error): void;
  /** Checks the coverage of the watches again. Only a store with shards needs it; see `WatchStream`. */
  checkCoverage?(hasSameRanges: boolean): void;
}

/** The additional dependencies of a shard's watches. */
export interface ShardWatchDeps {
  readonly coverage: CoverageLookup;
  /** A cheap query that every state can serve. */
  readonly probe: Uint8Array;
}

interface Subscription {
  readonly hub: WatchHub;
  /** Whether the node had contact with a leader when the stream joined. */
  readonly hasLeader: boolean;
  /** The group's minimum election timeout (milliseconds). */
  readonly electionTimeout: number;
  readonly leave: () => void;
  /** See `awaitCommitted`. */
  readonly barrier: () => Promise<void> | undefined;
  /**
   * Reserves memory for watches; negative bytes release it.
   * @throws {OverloadedError} if the node has too little. Nothing is reserved then.
   */
  readonly reserve: (bytes: number) => void;
}

/** The watch state of one group. */
interface WatchedGroup {
  readonly store: () => Store;
  readonly hub: WatchHub;
  readonly probe: Uint8Array | undefined;
  readonly streams: Set<GroupStream>;
  /** Tracks the contact with a leader while the group has streams. */
  contact: LeaderContact | undefined;
}

function groupNamed(name: string): GroupId {
  return groupId(name === '' ? DEFAULT_GROUP : name);
}

/**
 * Resolves when a follower has applied all that is committed now, but after an election timeout at the latest.
 * Undefined at a leader, and without one.
 */
function awaitCommitted(group: RaftGroup): Promise<void> | undefined {
  if (group.isLeader || group.status().leader === undefined) return undefined;
  return group.read(STATS_QUERY, { timeout: group.electionTimeout }).then(
    () => undefined,
    (error: unknown) => {
      // A node serves watches without a leader too, from the state that it has.
      if (!(error instanceof RaftError)) throw error;
    },
  );
}

/** Serves the watches of a node's groups from the locally applied state. */
export class WatchService {
  readonly #groups = new Map<GroupId, WatchedGroup>();
  #host: RaftHost | undefined;
  readonly #keep: number | undefined;
  readonly #whenReady: ((id: GroupId) => Promise<void> | undefined) | undefined;
  #bytes = 0;

  /**
   * @param keep See `WatchHub`.
   * @param whenReady Returns a promise while native watches of a group have to wait; see `Readiness`.
   */
  constructor(keep?: number, whenReady?: (id: GroupId) => Promise<void> | undefined) {
    this.#whenReady = whenReady;
    this.#keep = keep;
  }

  /**
   * Adds a group, or replaces the one with this id.
   * @param store Returns the group's current state.
   * @returns the callbacks for the group's app.
   */
  add(id: GroupId, store: () => Store): Pick<KvsAppOptions, 'onChange' | 'onCompaction'> {
    const { hub } = this.#add(id, store);
    return { onChange: () => hub.changed(), onCompaction: () => hub.compacting() };
  }

  /** Like `add`, but for a shard. */
  addShard(
    id: GroupId,
    store: () => Store,
    deps: ShardWatchDeps,
  ): Required<Pick<ShardedKvsAppOptions, 'onChange' | 'onCompaction' | 'onServing'>> {
    const { hub, streams } = this.#add(id, store, deps);
    const checkCoverage = (hasSameRanges: boolean): void => {
      for (const stream of streams) stream.checkCoverage?.(hasSameRanges);
    };
    return {
      onChange: () => {
        hub.changed();
        checkCoverage(true);
      },
      onCompaction: () => hub.compacting(),
      onServing: () => checkCoverage(false),
    };
  }

  #add(id: GroupId, store: () => Store, deps?: ShardWatchDeps): WatchedGroup {
    const hub = new WatchHub(store, this.#keep, deps?.coverage);
    const group = { store, hub, probe: deps?.probe, streams: new Set<GroupStream>(), contact: undefined };
    this.#groups.set(id, group);
    return group;
  }

  /** Removes a group that does not run here any more, and whose streams have ended. */
  remove(id: GroupId): void {
    this.#groups.delete(id);
  }

  /** Creates the service to mount on the host of the groups. */
  mount(host: RaftHost): MountedService {
    this.#host = host;
    host.events.on('stopped', ({ group, error }) => this.#failAll(group, error));
    host.events.on('diverged', ({ group, repairing, message }) => {
      if (repairing) this.#failAll(group, new UnavailableError(message, 'not_applied'));
    });
    host.events.on('groupChanged', ({ group, change }) => {
      if (change !== 'started') this.#failAll(group, new ClosedError(`group ${group}`));
    });
    return {
      name: WATCH_SERVICE,
      methods: {},
      duplex: {
        Watch: { ...WATCH_METHODS.Watch, handle: (messages, context) => this.#watch(messages, context) },
      },
      descriptors: WATCH_DESCRIPTORS,
    };
  }

  /**
   * Subscribes a stream to the leader changes and failures of a group, until it leaves.
   * @throws {GroupNotFoundError} if the group does not run here.
   * @throws {UnavailableError} if its replica waits for a repair.
   */
  join(id: GroupId, stream: GroupStream): Subscription {
    const group = this.#groups.get(id);
    const host = this.#host;
    if (group === undefined || host === undefined) throw new GroupNotFoundError(id);
    checkNotInRepair(host.group(id));
    const { hub, streams, probe } = group;
    const notify = (exists: boolean): void => {
      for (const each of streams) each.hasLeader = exists;
    };
    const contact = (group.contact ??= new LeaderContact(host, id, notify, probe));
    streams.add(stream);
    const leave = (): void => {
      streams.delete(stream);
      if (streams.size > 0) return;
      group.contact?.end();
      group.contact = undefined;
    };
    const running = host.group(id);
    return {
      hub,
      hasLeader: contact.exists,
      electionTimeout: running.electionTimeout,
      leave,
      barrier: () => awaitCommitted(running),
      reserve: (bytes) => this.#reserve(bytes),
    };
  }

  #watch(messages: AsyncIterable<Uint8Array>, { signal }: MethodContext): WatchStream {
    let leave = (): void => undefined;
    let group: GroupId | undefined;
    const stream = new WatchStream({
      whenReady: (name) => this.#whenReady?.(groupNamed(name)),
      hub: (name) => {
        group = groupNamed(name);
        this.#checkUsersDisabled(group);
        const joined = this.join(group, stream);
        ({ leave } = joined);
        stream.hasLeader = joined.hasLeader;
        return joined.hub;
      },
      admit: () => {
        if (group !== undefined) this.#checkUsersDisabled(group);
      },
      reserve: (bytes) => this.#reserve(bytes),
      onEnd: () => {
        clearInterval(progressTimer);
        signal.removeEventListener('abort', onAbort);
        leave();
      },
    });
    const progressTimer = setInterval(() => {
      try {
        if (group !== undefined) this.#checkUsersDisabled(group);
        stream.sendProgress();
      } catch (error) {
        stream.fail(error instanceof Error ? error : new InternalError(String(error)));
      }
    }, PROGRESS_INTERVAL_MS).unref();
    const onAbort = (): void => {
      const reason: unknown = signal.reason;
      stream.fail(reason instanceof Error ? reason : new AbortedError('unknown', reason));
    };
    signal.addEventListener('abort', onAbort, { once: true });
    void stream.listen(messages);
    return stream;
  }

  /** @throws {PermissionDeniedError} if etcd's users are enabled. */
  #checkUsersDisabled(id: GroupId): void {
    const store = this.#groups.get(id)?.store();
    if (store !== undefined) checkHasUser(store);
  }

  #reserve(bytes: number): void {
    if (bytes > 0 && this.#bytes + bytes > MAX_BYTES)
      throw new OverloadedError('this node has no capacity for more watches');
    this.#bytes += bytes;
  }

  #failAll(id: GroupId, error: Error): void {
    for (const stream of [...(this.#groups.get(id)?.streams ?? [])]) stream.fail(error);
  }
}
