import type { GroupSettings } from '../model/group-settings.js';
import { LinkedList, type Linked } from './linked-list.js';
import { SequenceMap } from './sequence-map.js';

/** Bytes charged per cached response in addition to its content. */
const OVERHEAD_BYTES = 64;

/**
 * A session's responses by sequence number, oldest first. Frozen views share the map, so it is copy-on-write: mutated
 * only in the epoch that created it.
 */
type Responses = SequenceMap<Uint8Array>;

interface CachedSession extends Linked<CachedSession> {
  readonly id: number;
  responses: Responses;
  bytes: number;
  floor: number;
  epoch: number;
}

/** The cached responses of each session that has any. */
export type FrozenResponses = ReadonlyMap<number, ReadonlyMap<number, Uint8Array>>;

/**
 * Caches the responses of applied commands for client retries, bounded per session and in total. Eviction is a
 * deterministic function of the log, because it decides the result of a retry.
 */
export class ResponseCache {
  readonly #sessions = new Map<number, CachedSession>();
  /** Least recently active first. */
  readonly #order = new LinkedList<CachedSession>();
  #settings: GroupSettings;
  #epoch = 0;
  #bytes = 0;

  constructor(settings: GroupSettings) {
    this.#settings = settings;
  }

  /** Total size, including overhead. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Applies new limits, evicting as needed. */
  configure(settings: GroupSettings): void {
    this.#settings = settings;
    for (const session of [...this.#order]) this.#evict(session);
    this.#evictOldest();
  }

  get(session: number, sequence: number): Uint8Array | undefined {
    return this.#sessions.get(session)?.responses.get(sequence);
  }

  /** Marks a session as active and drops its responses up to `floor`. */
  touch(id: number, floor: number): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.#order.moveToEnd(session);
    if (floor <= session.floor) return;
    const own = this.#mutableResponses(session);
    for (let value = own.takeUpTo(floor); value !== undefined; value = own.takeUpTo(floor))
      this.#forget(session, value);
    session.floor = floor;
    if (own.size === 0) this.end(id);
  }

  /** Takes ownership of `value`. */
  add(id: number, sequence: number, value: Uint8Array): void {
    const session = this.#sessions.get(id) ?? this.#begin(id, new SequenceMap());
    this.#mutableResponses(session).add(sequence, value);
    this.#count(session, value.length + OVERHEAD_BYTES);
    this.#evict(session);
    this.#evictOldest();
  }

  #begin(id: number, responses: Responses): CachedSession {
    const session = { id, responses, bytes: 0, floor: 0, epoch: this.#epoch, previous: undefined, next: undefined };
    this.#sessions.set(id, session);
    this.#order.push(session);
    return session;
  }

  #mutableResponses(session: CachedSession): Responses {
    if (session.epoch !== this.#epoch) {
      session.responses = new SequenceMap(session.responses);
      session.epoch = this.#epoch;
    }
    return session.responses;
  }

  #count(session: CachedSession, bytes: number): void {
    session.bytes += bytes;
    this.#bytes += bytes;
  }

  #forget(session: CachedSession, value: Uint8Array): void {
    this.#count(session, -(value.length + OVERHEAD_BYTES));
  }

  /** Enforces the per-session limits. */
  #evict(session: CachedSession): void {
    const { maxSessionResponses, maxSessionResponseBytes } = this.#settings;
    while (session.responses.size > maxSessionResponses || session.bytes > maxSessionResponseBytes)
      this.#evictFrom(session);
  }

  /** Enforces the total limit, starting with the least recently active session, which is least likely to retry. */
  #evictOldest(): void {
    while (this.#bytes > this.#settings.maxResponseBytes) {
      const { first } = this.#order;
      if (first === undefined) return;
      this.#evictFrom(first);
    }
  }

  #evictFrom(session: CachedSession): void {
    const own = this.#mutableResponses(session);
    const value = own.takeOldest();
    if (value !== undefined) this.#forget(session, value);
    if (own.size === 0) this.end(session.id);
  }

  /** Drops all responses of a session. */
  end(id: number): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.#sessions.delete(id);
    this.#order.remove(session);
    this.#bytes -= session.bytes;
    session.bytes = 0;
  }

  /** Returns an immutable view in O(sessions), regardless of the number of responses. */
  freeze(): FrozenResponses {
    this.#epoch++;
    return new Map(Array.from(this.#order, ({ id, responses }) => [id, responses]));
  }

  /** Restores a session's responses from a snapshot. Call it in order of last activity. */
  restore(id: number, responses: ReadonlyMap<number, Uint8Array>): void {
    if (responses.size === 0) return;
    const session = this.#begin(id, new SequenceMap(responses));
    for (const value of responses.values()) this.#count(session, value.length + OVERHEAD_BYTES);
  }
}
