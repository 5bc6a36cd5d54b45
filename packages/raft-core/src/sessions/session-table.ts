import { copyBytes } from '../model/copy-bytes.js';
import { EntryKind } from '../model/entry.js';
import { AppliedResponseEvictedError, type RaftError } from '../model/errors.js';
import type { GroupSettings } from '../model/group-settings.js';
import { ResponseCache, type FrozenResponses } from './response-cache.js';
import {
  SessionRegistry,
  verdictWithoutSession,
  type FrozenSession,
  type SessionEntry,
  type SessionState,
  type Verdict,
} from './session-registry.js';

/** How an entry ended: the response of the app, what a former copy of the command was answered, or why it has no effect. */
export type Applied = Uint8Array | FormerAnswer | RaftError;

/** The answer to a command that was applied before, at `index`. */
export interface FormerAnswer {
  readonly index: number;
  readonly value: Uint8Array;
}

/** A table as it was at one moment, whatever becomes of it. Sessions are in order of their last activity. */
export interface FrozenSessions {
  readonly sessions: readonly FrozenSession[];
  readonly responses: FrozenResponses;
}

const NO_RESPONSE = new Uint8Array(0);

/** What a table has once there was a session. */
interface Sessions {
  readonly registry: SessionRegistry;
  readonly cache: ResponseCache;
  /** What `judge` has decided, and the cache is to hear of in its turn. */
  later: Later[];
}

type Later = { readonly index: number } & ({ readonly ended: number } | { readonly settings: GroupSettings });

/**
 * The sessions of a group (thesis §6.3; rule 15): a function of the log, equal on every replica.
 *
 * An entry passes it twice, each time in log order: `judge` before its batch is handed to the app, `settle` with the app's
 * response. What `judge` decides never depends on which responses are kept, and these change in `settle` alone: so it makes no difference how
 * a replica cuts the log into batches.
 */
export class SessionTable {
  /** Undefined until there is a session: of thousands of groups, most never have one. */
  #sessions: Sessions | undefined;
  #judging = 0;
  #settings: GroupSettings;

  constructor(settings: GroupSettings) {
    this.#settings = settings;
  }

  get #made(): Sessions {
    if (this.#sessions !== undefined) return this.#sessions;
    const registry = new SessionRegistry(this.#settings, (ended) => {
      sessions.later.push({ index: this.#judging, ended });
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

  /** As of the last entry that was judged. */
  get settings(): GroupSettings {
    return this.#settings;
  }

  /** What all kept responses take. */
  get bytes(): number {
    return this.#sessions?.cache.bytes ?? 0;
  }

  /** @throws {UnknownEntryError} */
  judge(entry: SessionEntry): Verdict {
    this.#judging = entry.index;
    const verdict = this.#sessions === undefined ? verdictWithoutSession(entry) : undefined;
    return verdict ?? this.#made.registry.judge(entry);
  }

  /** The settings of the configuration entry at `index` count from there on. */
  configure(index: number, settings: GroupSettings): void {
    this.#settings = settings;
    this.#sessions?.registry.configure(settings);
    this.#sessions?.later.push({ index, settings });
  }

  /** @param response the app's, where the verdict was `apply`; copied where it is kept. Undefined: nobody can have asked. */
  settle(
    { index, kind, session, sequence, window }: Omit<SessionEntry, 'time' | 'payload'>,
    verdict: Verdict,
    response: Uint8Array | undefined,
  ): Applied | undefined {
    this.#catchUp(index);
    if (session !== 0) this.#made.cache.touch(session, sequence - window);
    switch (verdict.type) {
      case 'apply':
        // The app, or whoever is given the response, may go on to use its bytes.
        if (session !== 0 && response !== undefined) this.#made.cache.add(session, sequence, copyBytes(response));
        return response;
      case 'done':
        return kind === EntryKind.Session ? NO_RESPONSE : undefined;
      case 'duplicate':
        return this.#former(session, sequence, verdict.index);
      case 'refused':
        return verdict.error;
    }
  }

  /** In place of `settle`, for all entries up to `index`, where responses are of no use. */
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

  #former(session: number, sequence: number, index: number): FormerAnswer | AppliedResponseEvictedError {
    const value = this.#sessions?.cache.get(session, sequence);
    return value === undefined ? new AppliedResponseEvictedError(index) : { index, value: copyBytes(value) };
  }

  /**
   * What a command that was applied at or before `applied`, the last entry that is settled, was answered; undefined where it was not, or is
   * forgotten.
   */
  answered(session: number, sequence: number, applied: number): FormerAnswer | AppliedResponseEvictedError | undefined {
    const index = this.#sessions?.registry.appliedAt(session, sequence);
    return index === undefined || index > applied ? undefined : this.#former(session, sequence, index);
  }

  /** Everything as it is now: only while no entry is judged and not settled. At a cost in the number of sessions alone. */
  freeze(): FrozenSessions {
    const { registry, cache } = this.#sessions ?? {};
    return { sessions: registry?.freeze() ?? [], responses: cache?.freeze() ?? new Map() };
  }

  /** Takes up a session of a frozen table, in its order; this table is new. The responses are the table's from here on. */
  restore({ id, state, responses }: StoredSession): void {
    const { registry, cache } = this.#made;
    registry.restore(id, state);
    cache.restore(id, responses);
  }
}

/** One session with everything that is known of it. */
export interface StoredSession {
  readonly id: number;
  readonly state: SessionState;
  readonly responses: Map<number, Uint8Array>;
}
