import { isBytes } from '../internal/is-bytes.js';
import { copyBytes } from '../model/copy-bytes.js';
import { EntryKind } from '../model/entry.js';
import { AppliedResponseEvictedError, type RaftError } from '../model/errors.js';
import type { GroupSettings } from '../model/group-settings.js';
import { ResponseCache, type FrozenResponses } from './response-cache.js';
import {
  SessionRegistry,
  decisionWithoutSession,
  type FrozenSession,
  type SessionEntry,
  type SessionState,
  type EntryDecision,
} from './session-registry.js';

/** The result of an entry: the app's response, the cached response for a duplicate, or the reason for rejection. */
export type Applied = Uint8Array | CachedResponse | RaftError;

/** The response to a command that was already applied at `index`. */
export interface CachedResponse {
  readonly index: number;
  readonly value: Uint8Array;
}

/** An immutable view of a table. Sessions are in order of last activity. */
export interface FrozenSessions {
  readonly sessions: readonly FrozenSession[];
  readonly responses: FrozenResponses;
}

const NO_RESPONSE = new Uint8Array(0);

/** The parts of a table that are created with its first session. */
interface Sessions {
  readonly registry: SessionRegistry;
  readonly cache: ResponseCache;
  /** Changes from `judge` and `configure`, which the cache applies when their index is settled. */
  later: DeferredChange[];
}

type DeferredChange = { readonly index: number } & ({ readonly ended: number } | { readonly settings: GroupSettings });

/**
 * The sessions of a group (thesis §6.3; rule 15): a function of the log, equal on every replica.
 *
 * Each entry passes through twice, in log order: `judge` before its batch is applied, and `settle` with the app's
 * response. `judge` never depends on the response cache, which changes only in `settle`. So the result is independent
 * of batch boundaries.
 */
export class SessionTable {
  /** The registry and the cache. They are created lazily, because most groups never have a session. */
  #sessions: Sessions | undefined;
  #currentIndex = 0;
  #settings: GroupSettings;

  /** The version of the app as of the last entry passed to `judge`. Like the settings, it comes with configurations. */
  appVersion: number;

  constructor(settings: GroupSettings, appVersion = 0) {
    this.appVersion = appVersion;
    this.#settings = settings;
  }

  get #initialized(): Sessions {
    if (this.#sessions !== undefined) return this.#sessions;
    const registry = new SessionRegistry(this.#settings, (ended) => {
      sessions.later.push({ index: this.#currentIndex, ended });
    });
    const sessions: Sessions = { registry, cache: new ResponseCache(this.#settings), later: [] };
    this.#sessions = sessions;
    return sessions;
  }

  get size(): number {
    return this.#sessions?.registry.size ?? 0;
  }

  /** Sequence numbers that are applied and not acknowledged, of all sessions. */
  get sequences(): number {
    return this.#sessions?.registry.sequences ?? 0;
  }

  /** The settings as of the last entry passed to `judge`. */
  get settings(): GroupSettings {
    return this.#settings;
  }

  /** Total size of the cached responses. */
  get bytes(): number {
    return this.#sessions?.cache.bytes ?? 0;
  }

  /** @internal Whether a command would be skipped now, as a duplicate or for its session. */
  skips(session: number, sequence: number): boolean {
    return this.#sessions?.registry.skips(session, sequence) ?? true;
  }

  /** @throws {UnknownEntryError} */
  judge(entry: SessionEntry): EntryDecision {
    this.#currentIndex = entry.index;
    const decision = this.#sessions === undefined ? decisionWithoutSession(entry) : undefined;
    return decision ?? this.#initialized.registry.classify(entry);
  }

  /** Applies the settings of the configuration entry at `index`, from that entry on. */
  configure(index: number, settings: GroupSettings): void {
    this.#settings = settings;
    this.#sessions?.registry.configure(settings);
    this.#sessions?.later.push({ index, settings });
  }

  /**
   * @param response The app's response, if the decision was `apply`. It is copied if cached.
   * @returns The result, or undefined if no caller can be waiting for this entry.
   */
  settle(
    { index, kind, session, sequence, window }: Omit<SessionEntry, 'time' | 'payload'>,
    decision: EntryDecision,
    response: Uint8Array | undefined,
  ): Applied | undefined {
    this.#catchUp(index);
    if (session !== 0) this.#initialized.cache.touch(session, sequence - window);
    switch (decision.type) {
      case 'apply':
        // Copy, because the app or the caller may reuse the bytes.
        if (session !== 0 && isBytes(response)) this.#initialized.cache.add(session, sequence, copyBytes(response));
        return response;
      case 'done':
        return kind === EntryKind.Session ? NO_RESPONSE : undefined;
      case 'duplicate':
        return this.#cachedResponse(session, sequence, decision.index);
      case 'refused':
        return decision.error;
    }
  }

  /** Replaces `settle` for all entries up to `index`, if the responses are not needed. */
  forgo(index: number): void {
    this.#catchUp(index);
  }

  #catchUp(index: number): void {
    const sessions = this.#sessions;
    if (sessions === undefined || sessions.later.length === 0) return;
    let done = 0;
    for (const later of sessions.later) {
      if (later.index > index) break;
      if ('ended' in later) sessions.cache.end(later.ended);
      else sessions.cache.configure(later.settings);
      done++;
    }
    sessions.later = sessions.later.slice(done);
  }

  #cachedResponse(session: number, sequence: number, index: number): CachedResponse | AppliedResponseEvictedError {
    const value = this.#sessions?.cache.get(session, sequence);
    return value === undefined ? new AppliedResponseEvictedError(index) : { index, value: copyBytes(value) };
  }

  /**
   * The response to a command applied at or before `applied`, the last settled index. Undefined if the command was not
   * applied by then or has been forgotten.
   */
  answered(
    session: number,
    sequence: number,
    applied: number,
  ): CachedResponse | AppliedResponseEvictedError | undefined {
    const index = this.#sessions?.registry.appliedAt(session, sequence);
    return index === undefined || index > applied ? undefined : this.#cachedResponse(session, sequence, index);
  }

  /** Returns an immutable view in O(sessions). Call it only when no entry is between `judge` and `settle`. */
  freeze(): FrozenSessions {
    const { registry, cache } = this.#sessions ?? {};
    return { sessions: registry?.freeze() ?? [], responses: cache?.freeze() ?? new Map() };
  }

  /** Restores a session into a new table, in the order of `freeze`. Takes ownership of the responses. */
  restore({ id, state, responses }: StoredSession): void {
    const { registry, cache } = this.#initialized;
    registry.restore(id, state);
    cache.restore(id, responses);
  }
}

/** A session with its state and cached responses. */
export interface StoredSession {
  readonly id: number;
  readonly state: SessionState;
  readonly responses: Map<number, Uint8Array>;
}
