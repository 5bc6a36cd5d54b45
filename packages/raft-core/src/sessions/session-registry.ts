import { EntryKind } from '../model/entry.js';
import {
  InvalidArgumentError,
  OverloadedError,
  type RaftError,
  SequenceForgottenError,
  SessionExpiredError,
  TooManySessionsError,
} from '../model/errors.js';
import type { GroupSettings } from '../model/group-settings.js';
import { LinkedList, type Linked } from './linked-list.js';
import { SequenceMap } from './sequence-map.js';
import { sessionIdAt } from './session-id.js';
import { readSessionPayload } from './session-payload.js';

/** The fields of an entry that session tracking needs. */
export interface SessionEntry {
  readonly index: number;
  /** If absent, a term before any recovery is assumed. */
  readonly term?: number;
  /** Log time in milliseconds. */
  readonly time: number;
  readonly kind: EntryKind;
  readonly session: number;
  readonly sequence: number;
  readonly window: number;
  readonly payload: Uint8Array;
}

/** How to handle a committed entry. The same on every replica. */
export type EntryDecision =
  /** A command for the app. */
  | { readonly type: 'apply' }
  /** The entry succeeds without involving the app. */
  | { readonly type: 'done' }
  /** The command was applied before, at `index`. */
  | { readonly type: 'duplicate'; readonly index: number }
  /** The entry is rejected, and the app never sees it. */
  | { readonly type: 'refused'; readonly error: RaftError };

const APPLY: EntryDecision = { type: 'apply' };
const DONE: EntryDecision = { type: 'done' };

/** The state of one session. */
export interface SessionState {
  /** Log time of the session's last entry, in milliseconds. */
  active: number;
  /** All sequence numbers up to this one are acknowledged and forgotten. */
  floor: number;
  /** Index of each command above the floor that was applied, by its sequence number; in log order. */
  readonly applied: Map<number, number>;
}

/**
 * The registry's form of `SessionState`. Frozen views share it, so it is copy-on-write: mutated only in the epoch that
 * created it.
 */
interface HeldState extends Omit<SessionState, 'applied'> {
  readonly applied: SequenceMap<number>;
}

interface Session extends Linked<Session> {
  readonly id: number;
  state: HeldState;
  epoch: number;
}

export interface FrozenSession {
  readonly id: number;
  readonly state: Readonly<Omit<SessionState, 'applied'>> & { readonly applied: ReadonlyMap<number, number> };
}

/** The decision for an entry without a session. Undefined for any other entry. */
export function decisionWithoutSession({ kind, session }: SessionEntry): EntryDecision | undefined {
  if (kind === EntryKind.Session) return undefined;
  if (kind !== EntryKind.Command) return DONE;
  return session === 0 ? APPLY : undefined;
}

function copyOf({ active, floor, applied }: FrozenSession['state']): HeldState {
  return { active, floor, applied: new SequenceMap(applied) };
}

/** Called when a session is closed or expires. */
export type OnSessionEnded = (session: number) => void;

/**
 * Tracks the sessions and their applied commands (thesis §6.3). It sees every entry in order, before the app does, and
 * decides whether to apply it. It depends only on the log, and uses log time instead of local clocks.
 */
export class SessionRegistry {
  readonly #sessions = new Map<number, Session>();
  /** Least recently active first. */
  readonly #order = new LinkedList<Session>();
  readonly #onEnded: OnSessionEnded;
  #settings: GroupSettings;
  #epoch = 0;
  #sequences = 0;

  constructor(settings: GroupSettings, ended: OnSessionEnded = () => undefined) {
    this.#settings = settings;
    this.#onEnded = ended;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /** Sequence numbers that are applied and not acknowledged, of all sessions. */
  get sequences(): number {
    return this.#sequences;
  }

  configure(settings: GroupSettings): void {
    this.#settings = settings;
  }

  has(session: number): boolean {
    return this.#sessions.has(session);
  }

  /** The index at which a command was applied. Undefined if it was not applied or has been forgotten. */
  appliedAt(session: number, sequence: number): number | undefined {
    return this.#sessions.get(session)?.state.applied.get(sequence);
  }

  /** @internal See `SessionTable.skips`. */
  skips(session: number, sequence: number): boolean {
    const state = this.#sessions.get(session)?.state;
    return state === undefined || sequence <= state.floor || state.applied.get(sequence) !== undefined;
  }

  /** @throws {UnknownEntryError} on an operation that this build does not know. */
  classify(entry: SessionEntry): EntryDecision {
    this.#expire(entry.time);
    return (
      decisionWithoutSession(entry) ??
      (entry.kind === EntryKind.Session ? this.#operation(entry) : this.#command(entry))
    );
  }

  /** Expired sessions are at the front of the list. */
  #expire(time: number): void {
    const { sessionTtl } = this.#settings;
    for (;;) {
      const { first } = this.#order;
      if (first === undefined || time - first.state.active <= sessionTtl) return;
      this.#end(first);
    }
  }

  #operation({ index, term = 0, time, session, sequence, window, payload }: SessionEntry): EntryDecision {
    const operation = readSessionPayload(payload);
    if (operation === 'open') return this.#open(sessionIdAt(index, term), time);
    const known = this.#sessions.get(session);
    if (operation === 'close') {
      if (known !== undefined) this.#end(known);
      return DONE;
    }
    if (known === undefined) return { type: 'refused', error: new SessionExpiredError(session, 'not_applied') };
    this.#raiseFloor(this.#touch(known, time), sequence - window);
    return DONE;
  }

  /** A live session is never evicted for a new one. */
  #open(id: number, time: number): EntryDecision {
    const { maxSessions } = this.#settings;
    if (this.#sessions.size >= maxSessions) return { type: 'refused', error: new TooManySessionsError(maxSessions) };
    this.#add(id, { active: time, floor: 0, applied: new SequenceMap() });
    return DONE;
  }

  #add(id: number, state: HeldState): void {
    const session: Session = { id, state, epoch: this.#epoch, previous: undefined, next: undefined };
    this.#sessions.set(id, session);
    this.#order.push(session);
  }

  #command({ index, time, session: id, sequence, window }: SessionEntry): EntryDecision {
    const session = this.#sessions.get(id);
    if (session === undefined) return { type: 'refused', error: new SessionExpiredError(id) };
    const state = this.#touch(session, time);
    this.#raiseFloor(state, sequence - window);
    if (sequence <= state.floor) return { type: 'refused', error: new SequenceForgottenError(id, sequence) };
    const known = state.applied.get(sequence);
    if (known !== undefined) return { type: 'duplicate', index: known };
    const { sessionWindow, maxSessionSequences } = this.#settings;
    if (sequence - state.floor > sessionWindow)
      return {
        type: 'refused',
        error: new InvalidArgumentError(
          `command ${sequence} of session ${id} is ${sequence - state.floor} ahead of what is acknowledged, ` +
            `and at most ${sessionWindow} are allowed`,
          sessionWindow,
        ),
      };
    if (this.#sequences >= maxSessionSequences)
      return {
        type: 'refused',
        error: new OverloadedError(`${maxSessionSequences} commands of sessions are not acknowledged by their clients`),
      };
    state.applied.add(sequence, index);
    this.#sequences++;
    return APPLY;
  }

  #touch(session: Session, time: number): HeldState {
    if (session.epoch !== this.#epoch) {
      session.state = copyOf(session.state);
      session.epoch = this.#epoch;
    }
    session.state.active = time;
    this.#order.moveToEnd(session);
    return session.state;
  }

  /** The floor never decreases, although a delayed command may carry an older one. */
  #raiseFloor(state: HeldState, floor: number): void {
    if (floor <= state.floor) return;
    while (state.applied.takeUpTo(floor) !== undefined) this.#sequences--;
    state.floor = floor;
  }

  #end(session: Session): void {
    this.#sessions.delete(session.id);
    this.#order.remove(session);
    this.#sequences -= session.state.applied.size;
    this.#onEnded(session.id);
  }

  /** Returns an immutable view in order of last activity. O(sessions), regardless of the number of commands. */
  freeze(): FrozenSession[] {
    this.#epoch++;
    return Array.from(this.#order, ({ id, state }) => ({ id, state }));
  }

  /** Restores a session from a snapshot. Call it in the order of `freeze`. */
  restore(id: number, state: SessionState): void {
    this.#add(id, copyOf(state));
    this.#sequences += state.applied.size;
  }
}
