import type { proto } from '@lolraft/lock-client';
import { DEFAULT_LIST } from '@lolraft/lock-client/internal';
import { ClosedError, InvalidArgumentError, type MethodContext, OverloadedError } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { encodeQuery, type LockApp, type LockEvent, type Query, type SessionId } from '../../machine/index.js';
import { runQuery } from '../../machine/state/query.js';
import type { LockFeed } from '../feed.js';
import type { LockGroup } from '../lock-group.js';
import { isPresent, namespaceOf, sessionOf } from '../messages/requests.js';
import { description, sessionState, watchEvent } from '../messages/states.js';
import type { Tally } from '../metrics/tally.js';
import { Watcher } from './watcher.js';

export interface WatchesDeps {
  readonly group: LockGroup;
  readonly app: LockApp;
  readonly feed: LockFeed;
  readonly tally: Tally;
  readonly maxWatches: number;
  readonly maxEvents: number;
}

type Topic =
  | { readonly type: 'object'; readonly key: string; readonly query: Query & { readonly type: 'object' } }
  | { readonly type: 'session'; readonly key: string; readonly session: SessionId };

/**
 * The watch streams of this node. An event goes to the watchers of its object or session, at no cost to other
 * watchers.
 */
export class Watches {
  readonly #deps: WatchesDeps;
  readonly #watchers = new Map<string, Set<Watcher>>();
  #count = 0;
  #isClosed = false;

  constructor(deps: WatchesDeps) {
    this.#deps = deps;
  }

  get size(): number {
    return this.#count;
  }

  /**
   * @throws {RaftError} during the iteration, if the initial linearizable read fails or there are too many watches.
   */
  async *watch(request: proto.WatchRequest, context: MethodContext): AsyncIterable<proto.WatchEvent.$Properties> {
    const { group, app, feed, tally, maxEvents, maxWatches } = this.#deps;
    const { signal } = context;
    const topic = topicOf(request);
    const query: Query = topic.type === 'object' ? topic.query : { type: 'session', session: topic.session };
    if (this.#count >= maxWatches) throw new OverloadedError(`this node already has ${maxWatches} watches`);
    this.#count++;
    try {
      // The read ensures that the first state is no older than the call. Later events come from locally applied
      // commands.
      const { index } = await group.read(encodeQuery(query), { signal, timeout: context.remaining });
      if (this.#isClosed) throw new ClosedError('the lock service');
      const watchers = this.#watchers.get(topic.key) ?? new Set();
      const watcher = new Watcher(
        {
          maxEvents,
          state: () => ({ index: Math.max(index, feed.index), state: stateOf(app, topic) }),
          onSkipped: () => {
            tally.skippedStates++;
          },
        },
        () => {
          watchers.delete(watcher);
          if (watchers.size === 0) this.#watchers.delete(topic.key);
        },
      );
      this.#watchers.set(topic.key, watchers.add(watcher));
      if (topic.type === 'session' && app.session(topic.session) === undefined) watcher.finish();
      const stopListening = onAbort(signal, () =>
        watcher.stop(signal.reason instanceof Error ? signal.reason : undefined),
      );
      try {
        for (let next = await watcher.next(); next.done !== true; next = await watcher.next()) yield next.value;
      } finally {
        stopListening();
        watcher.stop();
      }
    } finally {
      this.#count--;
    }
  }

  /** Handles the events of a command that this node has applied. */
  applied(index: number, events: readonly LockEvent[]): void {
    if (this.#watchers.size === 0) return;
    for (const event of events) {
      if (event.type === 'reset') this.#reset();
      const message = watchEvent(index, event);
      if (message === undefined) continue;
      if ('namespace' in event) this.#notify(objectTopic(event.namespace, event.name), message);
      if ('session' in event) this.#notify(sessionTopic(event.session), message);
      if (event.type === 'sessionEnded')
        for (const watcher of this.#watchers.get(sessionTopic(event.session)) ?? []) watcher.finish();
    }
  }

  #notify(key: string, message: proto.WatchEvent.$Properties): void {
    for (const watcher of this.#watchers.get(key) ?? []) watcher.push(message);
  }

  #reset(): void {
    for (const [key, watchers] of this.#watchers) {
      // A snapshot removes sessions without a `sessionEnded` event.
      const hasEnded = isSessionTopic(key) && this.#deps.app.session(key) === undefined;
      for (const watcher of watchers) {
        watcher.skip();
        if (hasEnded) watcher.finish();
      }
    }
  }

  close(): void {
    this.#isClosed = true;
    this.failAll(new ClosedError('the lock service'));
  }

  /** Ends the open watches with an error. */
  failAll(error: Error): void {
    for (const watchers of [...this.#watchers.values()]) for (const watcher of [...watchers]) watcher.stop(error);
  }
}

function topicOf({ namespace: requestedNamespace, name, session: id }: proto.WatchRequest): Topic {
  if (isPresent(name)) {
    const namespace = namespaceOf(requestedNamespace);
    const query = { type: 'object', namespace, name, limit: DEFAULT_LIST } as const;
    return { type: 'object', key: objectTopic(namespace, name), query };
  }
  if (!isPresent(id)) throw new InvalidArgumentError('specify the object or the session to watch');
  const session = sessionOf(id);
  return { type: 'session', key: sessionTopic(session), session };
}

function stateOf(app: LockApp, topic: Topic): proto.WatchedState.$Properties {
  if (topic.type === 'session') {
    const session = app.session(topic.session);
    return session === undefined ? {} : { session: sessionState(session) };
  }
  const found = runQuery(app.store, topic.query);
  return found.type === 'object' ? { object: description(found) } : {};
}

// Topics cannot collide, because neither a namespace nor a session id contains '/'.
const objectTopic = (namespace: string, name: string): string => `${namespace}/${name}`;
const sessionTopic = (session: SessionId): string => session;
const isSessionTopic = (key: string): key is SessionId => !key.includes('/');
