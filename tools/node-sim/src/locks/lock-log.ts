import type { AppliedCommand } from '@lolraft/raft-core';
import type { Kernel } from '@lolraft/raft-testkit';
import type { Command, LockEvent, OpenSession, Result, SessionId } from '@lolraft/lock';
import { LockQueue } from './lock-queue.js';

interface SessionRecord {
  /** The command that opened the session. */
  readonly terms: OpenSession;
  /** The simulated time until which responses have promised that the session lives, and since when that is known. */
  promised: number;
  ended: { readonly at: number; readonly how: 'closed' | 'expired' } | undefined;
}

export interface LogWatcher {
  granted(name: string, session: SessionId, token: number): void;
  expired(session: SessionId): void;
}

/**
 * Tracks locks and sessions from the first node that applies each entry, and compares the other nodes with that.
 * Checks that no session expires early. `LockQueue` checks each lock.
 */
export class LockLog {
  readonly #kernel: Kernel;
  /** The outcome of each entry, by index. */
  readonly outcomes: string[] = [];
  readonly #queues = new Map<string, LockQueue>();
  readonly #sessions = new Map<SessionId, SessionRecord>();
  watcher: LogWatcher | undefined;
  grants = 0;
  expired = 0;
  /** The number of sessions that survived an expiry because they were renewed in time. */
  spared = 0;
  checkpoints = 0;
  #applied = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  queue(name: string): LockQueue {
    const queue = this.#queues.get(name) ?? new LockQueue(name, this.#kernel);
    this.#queues.set(name, queue);
    return queue;
  }

  session(id: SessionId): SessionRecord | undefined {
    return this.#sessions.get(id);
  }

  get live(): SessionId[] {
    return [...this.#sessions].filter(([, { ended }]) => ended === undefined).map(([id]) => id);
  }

  applied(
    node: string,
    { index }: AppliedCommand,
    command: Command,
    result: Result,
    events: readonly LockEvent[],
  ): void {
    const outcome = JSON.stringify([result, events]);
    const before = this.outcomes[index];
    if (before !== undefined) {
      if (before !== outcome)
        this.#kernel.violate('determinism', `${node} gets ${outcome} for entry ${index}, another node ${before}`);
      return;
    }
    if (index < this.#applied) this.#kernel.violate('determinism', `entry ${index} comes after ${this.#applied}`);
    this.#applied = index;
    this.outcomes[index] = outcome;
    if (events.some(({ type }) => type === 'sessionOpened') && command.type === 'openSession')
      this.#sessions.set(command.session, { terms: command, promised: 0, ended: undefined });
    if ('want' in command && (result.type === 'granted' || result.type === 'queued'))
      this.queue(command.name).enter(command);
    for (const event of events) this.#onEvent(event, index);
    if ('want' in command && result.type === 'queued') this.queue(command.name).checkPosition(command, result.position);
    if (command.type === 'checkpointSessions') this.checkpoints += command.sessions.length;
    if (command.type === 'expireSessions' && result.type === 'expired') this.spared += result.stale;
    for (const queue of this.#queues.values()) queue.checkFirstWaiter(index);
  }

  #onEvent(event: LockEvent, index: number): void {
    switch (event.type) {
      case 'sessionEnded':
        this.#ended(event.session, event.how);
        return;
      case 'granted':
        this.queue(event.name).granted(event, index);
        this.grants++;
        this.watcher?.granted(event.name, event.session, event.token);
        return;
      case 'released':
      case 'withdrawn':
        this.queue(event.name).leave(event, event.type === 'released' ? event.token : 0);
        return;
      case 'sessionOpened':
      case 'leader':
      case 'reset':
        return;
    }
  }

  #ended(id: SessionId, how: 'closed' | 'expired'): void {
    const known = this.#sessions.get(id);
    if (known === undefined) return;
    const { now } = this.#kernel;
    known.ended = { at: now, how };
    if (how === 'closed') return;
    this.expired++;
    if (now < known.promised)
      this.#kernel.violate('never early', `${id} expires ${(known.promised - now).toFixed(3)} ms before its time`);
    this.watcher?.expired(id);
  }

  /** Records that a response promised the session would live until `until`. */
  promises(id: SessionId, until: number): void {
    const known = this.#sessions.get(id);
    if (known === undefined) return;
    known.promised = Math.max(known.promised, until);
    const { ended } = known;
    if (ended?.how === 'expired' && ended.at < until)
      this.#kernel.violate('never early', `${id} was promised until ${until}, but expired at ${ended.at}`);
  }
}
