/** Incarnations at or above this value encode the store's open count. Lower ones are purely random. */
const ORDERED = 2 ** 52;
const NONCE_RANGE = 2 ** 20;
const MAX_OPENED = 2 ** 32 - 1;

/**
 * Generates the id of one start of a node. If the storage counts how often it was `opened`, a store's incarnations
 * increase, and a random nonce distinguishes processes with the same count.
 * @param random yields numbers in [0, 1).
 */
export function drawIncarnation(opened: number | undefined, random: () => number): number {
  if (opened === undefined || opened > MAX_OPENED) return Math.floor(random() * 2 ** 48);
  return ORDERED + opened * NONCE_RANGE + Math.floor(random() * NONCE_RANGE);
}

/**
 * Whether incarnation `now` cannot follow `seen` on the same store. The store is then an old copy, or a duplicate
 * running concurrently.
 */
export function isRolledBack(seen: number, now: number): boolean {
  if (seen < ORDERED || now < ORDERED || seen === now) return false;
  return Math.floor(now / NONCE_RANGE) <= Math.floor(seen / NONCE_RANGE);
}

/** The store's open count at that start, or 0 if it was not counted. */
export function openedOf(incarnation: number): number {
  return isOrdered(incarnation) ? Math.floor((incarnation - ORDERED) / NONCE_RANGE) : 0;
}

/** Whether incarnations of this store can be compared. */
export function isOrdered(incarnation: number): boolean {
  return incarnation >= ORDERED;
}

/** Maximum number of starts in a history, and so in a handshake. */
const MAX_HISTORY = 16;
/** This many consecutive starts without peer contact each get a new nonce. Later ones reuse the last nonce. */
const MAX_UNMET = 8;
/** `trustedHistory` adds this to the open count, to exceed that of any copy. */
const TRUST_GAP = 2 ** 20;

/**
 * The recent starts of a store. The open count alone cannot distinguish the original from an old copy that was opened
 * often. But each start has a random nonce, and the copy lacks the nonces of the original's later starts.
 */
export interface StartHistory {
  /** The first incarnation with each nonce, oldest first. */
  readonly starts: readonly number[];
  /** The number of most recent starts without known peer contact. */
  readonly unmet: number;
  /** Added to the storage's count of openings. */
  readonly skipped: number;
}

/** A placeholder at the front of a trusted history, for its unknown earlier starts. Not an incarnation. */
const UNKNOWN = 0;

export const NO_HISTORY: StartHistory = { starts: [], unmet: 0, skipped: 0 };

export interface Start {
  readonly incarnation: number;
  /** Undefined if the storage does not count its openings. */
  readonly history: StartHistory | undefined;
}

export function nextStart(opened: number | undefined, former: StartHistory | undefined, random: () => number): Start {
  const { starts = [], unmet = 0, skipped = 0 } = former ?? {};
  const incarnation = drawIncarnation(opened === undefined ? undefined : opened + skipped, random);
  if (!isOrdered(incarnation)) return { incarnation, history: undefined };
  // A copy in a restart loop must not evict the starts that identify it as a copy.
  if (former !== undefined && unmet >= MAX_UNMET) return repeatedStart(incarnation, former);
  return { incarnation, history: { starts: [...starts, incarnation].slice(-MAX_HISTORY), unmet: unmet + 1, skipped } };
}

/** A start that reuses the last nonce, and so needs no slot in the history. An empty history is omitted. */
export function repeatedStart(incarnation: number, history: StartHistory): Start {
  const last = history.starts.at(-1);
  if (last === undefined) return { incarnation, history: undefined };
  return { incarnation: incarnation - nonceOf(incarnation) + nonceOf(last), history };
}

/** The random part of an incarnation, below 2^20. */
export function nonceOf(incarnation: number): number {
  return incarnation % NONCE_RANGE;
}

/**
 * Whether the history `starts` proves that its store never had the start `seen`. False for a start that predates a
 * full or trusted history.
 */
export function lacksStart(starts: readonly number[], seen: number): boolean {
  const oldest = starts.find(isOrdered);
  if (oldest === undefined) return false;
  const isComplete = starts.length < MAX_HISTORY && starts[0] !== UNKNOWN;
  if (!isComplete && openedOf(seen) < openedOf(oldest)) return false;
  return !starts.some((start) => nonceOf(start) === nonceOf(seen));
}

/** A history whose next start is later than any that a peer has seen, and is not checked against those. */
export function trustedHistory(former: StartHistory | undefined): StartHistory {
  return { starts: [UNKNOWN], unmet: 0, skipped: (former?.skipped ?? 0) + TRUST_GAP };
}
