import { expect } from 'chai';
import type { AppliedCommand, StoredSnapshot } from '@lolraft/raft-core';
import {
  LockApp,
  type Command,
  type LockEvent,
  type RequestId,
  type Result,
  type ResultOf,
  type SessionId,
  type Token,
  type Want,
} from '../../../src/index.js';
import {
  decodeQueryResponse,
  decodeResult,
  encodeCommand,
  encodeQuery,
  type QueryResponse,
  type Query,
} from '../../../src/machine/index.js';

export const sessionId = (n: number): SessionId => n.toString(16).padStart(32, '0') as SessionId;
export const requestId = (n: number): RequestId => n as RequestId;
export const asToken = (n: number): Token => n as Token;

/** Drives a `LockApp` with a simulated log, through its encoded interface. */
export class World {
  readonly app: LockApp;
  readonly events: LockEvent[] = [];
  index = 0;
  term = 1;

  constructor() {
    this.app = new LockApp({ onEvents: (_, events) => this.events.push(...events) });
  }

  run<C extends Command>(command: C): ResultOf[C['type']] {
    this.index++;
    const applied: AppliedCommand = { index: this.index, term: this.term, time: 0, payload: encodeCommand(command) };
    const [response = new Uint8Array()] = this.app.apply([applied]);
    const decode = decodeResult as (bytes: Uint8Array) => ResultOf[C['type']];
    return decode(response);
  }

  query<Q extends Query>(
    query: Q,
  ): Extract<QueryResponse, { type: Q['type'] extends 'check' ? 'checked' : Q['type'] }> {
    return decodeQueryResponse(this.app.query(encodeQuery(query))) as never;
  }

  // ---- shorthands ----

  open(n: number, options: { namespace?: string; owner?: string; ttlMs?: number } = {}): ResultOf['openSession'] {
    const { namespace = 'ns', owner = `owner ${n}`, ttlMs = 10_000 } = options;
    return this.run({ type: 'openSession', session: sessionId(n), namespace, owner, ttlMs });
  }

  acquire(n: number, request: number, name: string, want: Want, { wait = true, floor = 0 } = {}): ResultOf['acquire'] {
    return this.run({ type: 'acquire', session: sessionId(n), request: requestId(request), floor, name, want, wait });
  }

  acquireSeparately(n: number, request: number, name: string, want: Want): ResultOf['acquireSeparately'] {
    const session = sessionId(n);
    return this.run({
      type: 'acquireSeparately',
      session,
      request: requestId(request),
      floor: 0,
      name,
      want,
      wait: true,
    });
  }

  release(n: number, request: number, floor = 0): ResultOf['release'] {
    return this.run({ type: 'release', session: sessionId(n), request: requestId(request), floor });
  }

  cancel(n: number, request: number, floor = 0): ResultOf['cancel'] {
    return this.run({ type: 'cancel', session: sessionId(n), request: requestId(request), floor });
  }

  leave(n: number, request: number, name: string): ResultOf['leave'] {
    return this.run({ type: 'leave', session: sessionId(n), request: requestId(request), floor: 0, name });
  }

  close(n: number): ResultOf['closeSession'] {
    return this.run({ type: 'closeSession', session: sessionId(n) });
  }

  expire(sessions: readonly number[], options: { term?: number; epochs?: Record<number, number> } = {}): Result {
    const { term = this.term, epochs = {} } = options;
    return this.run({
      type: 'expireSessions',
      term,
      sessions: sessions.map((n) => ({
        session: sessionId(n),
        epoch: epochs[n] ?? this.app.session(sessionId(n))?.epoch ?? 1,
      })),
    });
  }

  describe(name: string, namespace = 'ns') {
    return this.query({ type: 'object', namespace, name, limit: 1_000 });
  }

  check(name: string, token: number): boolean {
    return this.query({ type: 'check', namespace: 'ns', name, token: asToken(token) }).isCurrent;
  }

  /** The session numbers of the holders and waiters. */
  line(name: string): { holders: number[]; waiting: number[] } {
    const number = ({ session }: { session: SessionId }): number => Number.parseInt(session, 16);
    const { holders, waiting } = this.describe(name);
    return { holders: holders.map(number), waiting: waiting.map(number) };
  }

  takeEvents(): LockEvent[] {
    return this.events.splice(0);
  }

  /** Short descriptions of the events. */
  eventSummaries(): string[] {
    return this.takeEvents().map((event) => {
      const sessionLabel = 'session' in event ? ` ${Number.parseInt(event.session, 16)}` : '';
      const requests = 'requests' in event ? ` #${event.requests.join('#')}` : '';
      return `${event.type}${sessionLabel}${requests}`;
    });
  }
}

/** The state as a stored snapshot, split into chunks of `pieceBytes`. */
export function stored(app: LockApp, index: number, pieceBytes = 1_000): StoredSnapshot {
  const bytes = Buffer.concat([...(app.snapshot().read() as Iterable<Uint8Array>)]);
  return storedBytes(bytes, index, pieceBytes);
}

export function storedBytes(bytes: Uint8Array, index: number, pieceBytes = 1_000): StoredSnapshot {
  return {
    index,
    term: 1,
    time: 0,
    read: async function* () {
      for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes);
    },
  };
}

export function expectType<T extends Result['type']>(result: Result, type: T): Extract<Result, { type: T }> {
  expect(result.type, JSON.stringify(result)).to.equal(type);
  return result as Extract<Result, { type: T }>;
}
