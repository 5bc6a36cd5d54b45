import { Leadership } from '@lolraft/app/parts';
import {
  type Clock,
  ClosedError,
  type Events,
  type HostEvents,
  type MountedService,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { withDefaults, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { LockApp, LockEvent } from '../machine/index.js';
import { runQuery } from '../machine/state/query.js';
import { AcquireHandler, type AcquireHandlerDeps } from './acquire-handler.js';
import { Commands } from './commands.js';
import type { LockFeed } from './feed.js';
import { ANY_QUERY, type LockGroup } from './lock-group.js';
import { QueryHandler } from './query-handler.js';
import { LockMethods } from './methods.js';
import { Tally } from './metrics/tally.js';
import { mountedService } from './mount.js';
import { DEFAULT_LOCK_SERVICE_OPTIONS, type LockServiceOptions } from './options.js';
import { SeparateHandler } from './separate-handler.js';
import { sessionCheckpoints } from './sessions/session-checkpoints.js';
import { SessionKeeper } from './sessions/session-keeper.js';
import { SessionChanges } from './waiting/session-changes.js';
import { WaitRegistry } from './waiting/wait-registry.js';
import { Watches } from './watching/watches.js';

export interface LockServiceDeps {
  readonly group: LockGroup;
  /** The host's events. */
  readonly events: Events<HostEvents>;
  /** The group's app on this node. It must have been created with `feed.listener`. */
  readonly app: LockApp;
  readonly feed: LockFeed;
  /** The host's clock. */
  readonly clock?: Clock;
}

/** The status of the service on this node. */
export interface LockServiceStatus {
  /** Whether this node is the leader and expires sessions. */
  readonly keepsSessions: boolean;
  /** `sessions`, `objects`, `holds` and `waiters` are counts in this node's replica. */
  readonly sessions: number;
  readonly objects: number;
  readonly holds: number;
  readonly waiters: number;
  /** Requests that are waiting on this node. */
  readonly waitingRequests: number;
  readonly watches: number;
  /** The number of reads that this node has made to confirm its leadership. */
  readonly confirmations: number;
  /** The total stall time detected in this leader term, in milliseconds. */
  readonly stoodStill: number;
}

/**
 * The lock service on one node. It handles client requests, expires sessions while the node is leader, and notifies
 * waiting calls and watchers of state changes. Create it before the host listens: see `MountingHostOptions.services`.
 */
export class LockService implements Disposable {
  readonly mounted: MountedService;
  readonly methods: LockMethods;
  readonly tally = new Tally();
  readonly #deps: LockServiceDeps;
  readonly #leadership: Leadership;
  readonly #keeper: SessionKeeper;
  readonly #waits: WaitRegistry;
  readonly #changes: SessionChanges;
  readonly #watches: Watches;
  readonly #unsubscribes: (() => void)[];
  /** The leader term that the waiting calls belong to. */
  #term: number | undefined;

  constructor(deps: LockServiceDeps, overrides: Partial<LockServiceOptions> = {}) {
    warnOfUnknownOptions('LockService', overrides, { ...DEFAULT_LOCK_SERVICE_OPTIONS, sessions: true });
    const options = withDefaults(DEFAULT_LOCK_SERVICE_OPTIONS, overrides);
    const { group, app, feed, clock = systemClock() } = deps;
    const { tally } = this;
    this.#deps = deps;
    const leadership = new Leadership(group, ANY_QUERY, clock);
    this.#leadership = leadership;
    const commands = new Commands(group, leadership, app);
    this.#keeper = new SessionKeeper(
      {
        clock,
        session: (id) => app.session(id),
        sessions: () => app.sessions(),
        term: () => leadership.term,
        confirm: () => leadership.confirm(),
        notLeader: () => leadership.notLeader(),
        expire: (command) => commands.expire(command),
        checkpoints: sessionCheckpoints(app, commands),
      },
      options.sessions,
    );
    app.onHandover = () => this.#keeper.checkpoint();
    this.#waits = new WaitRegistry({
      clock,
      maxWaiting: options.maxWaiting,
      stateOf: (session, request) => {
        const found = runQuery(app.store, { type: 'request', session, request });
        return found.type === 'request' ? found.state : { type: 'unknown' };
      },
      withdraw: (session, request) => acquireHandler.withdraw(session, request),
    });
    const handlerDeps: AcquireHandlerDeps = {
      clock,
      app,
      commands,
      leadership,
      keeper: this.#keeper,
      room: this.#waits,
      tally,
    };
    const acquireHandler = new AcquireHandler(handlerDeps);
    const { maxWatches, maxWatchEvents: maxEvents } = options;
    this.#watches = new Watches({ group, app, feed, tally, maxWatches, maxEvents });
    this.methods = new LockMethods(handlerDeps, acquireHandler, new QueryHandler(group, commands));
    this.#changes = new SessionChanges({ clock, app, feed, tally });
    const separate = new SeparateHandler(handlerDeps, this.#changes);
    this.mounted = mountedService(this.methods, this.#watches, separate, options);
    this.#unsubscribes = [
      feed.watch((index, events) => {
        this.#applied(index, events);
      }),
      deps.events.on('state', ({ group: id }) => {
        if (id === group.id) this.#stateChanged();
      }),
      // The group refuses new watches, because each begins with a read.
      deps.events.on('diverged', ({ group: id, repairing, message }) => {
        if (id === group.id && repairing) this.#watches.failAll(new UnavailableError(message, 'not_applied'));
      }),
      deps.events.on('stopped', ({ group: id, error }) => {
        if (id === group.id) this.#failWaits(() => error);
      }),
    ];
    this.#stateChanged();
  }

  #stateChanged(): void {
    const { term } = this.#leadership;
    if (term === this.#term) return;
    this.#term = term;
    // Fail the calls even if this node is leader again. The queues are replicated, so retries keep their positions.
    this.#failWaits(() => this.#leadership.notLeader());
    this.#keeper.stateChanged();
  }

  #failWaits(error: () => Error): void {
    this.#waits.failAll(error);
    this.#changes.failAll(error);
  }

  #applied(index: number, events: readonly LockEvent[]): void {
    this.#keeper.applied(events);
    this.#waits.applied(events);
    this.#changes.applied(index, events);
    this.#watches.applied(index, events);
    const { tally } = this;
    for (const event of events) {
      if (event.type === 'granted') tally.grants++;
      else if (event.type === 'sessionOpened') tally.openedSessions++;
      else if (event.type === 'sessionEnded') tally[event.how === 'expired' ? 'expiredSessions' : 'closedSessions']++;
    }
  }

  status(): LockServiceStatus {
    const { trees } = this.#deps.app.store;
    return {
      keepsSessions: this.#keeper.hasBegun,
      sessions: trees.sessions.size,
      objects: trees.objects.size,
      holds: trees.held.size,
      waiters: trees.waiting.size,
      waitingRequests: this.#waits.size + this.#changes.waiting,
      watches: this.#watches.size,
      confirmations: this.#leadership.confirmations,
      stoodStill: this.#keeper.stoodStill,
    };
  }

  /**
   * Fails all waiting calls and watches, and stops expiring sessions. Closing the host also ends the calls.
   * Idempotent.
   */
  close(): void {
    for (const unsubscribe of this.#unsubscribes.splice(0)) unsubscribe();
    this.#keeper.close();
    this.#failWaits(() => new ClosedError('the lock service', 'unknown'));
    this.#watches.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
