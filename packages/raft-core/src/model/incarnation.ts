/** Incarnations from here on tell which start of its store a node is in; those below are drawn at random. */
const ORDERED = 2 ** 52;
const DRAWS = 2 ** 20;
const MAX_OPENED = 2 ** 32 - 1;

/**
 * Tells a start of a node from its other ones. Where the storage counts how often the store was `opened`, incarnations of a store grow,
 * and no two processes have the same one.
 * @param random yields numbers in [0, 1).
 */
export function drawIncarnation(opened: number | undefined, random: () => number): number {
  if (opened === undefined || opened > MAX_OPENED) return Math.floor(random() * 2 ** 48);
  return ORDERED + opened * DRAWS + Math.floor(random() * DRAWS);
}

/**
 * Whether a store that was seen in the start `seen` cannot be the same one that is now in the start `now`: it is an older copy, or a
 * second one that runs at the same time.
 */
export function hasGoneBack(seen: number, now: number): boolean {
  if (seen < ORDERED || now < ORDERED || seen === now) return false;
  return Math.floor(now / DRAWS) <= Math.floor(seen / DRAWS);
}

/** How often the store had been opened then; 0 where that was not counted. */
export function openedOf(incarnation: number): number {
  return isOrdered(incarnation) ? Math.floor((incarnation - ORDERED) / DRAWS) : 0;
}

/** Whether incarnations of this store can be compared. */
export function isOrdered(incarnation: number): boolean {
  return incarnation >= ORDERED;
}

/** Starts that a history holds, and that a handshake carries. */
const MAX_HISTORY = 16;
/** Starts in a row that have met no peer and each get a draw of their own. Later ones repeat the last draw. */
const MAX_UNMET = 8;
/** Openings that `trustedHistory` skips: more than any copy has had. */
const TRUST_GAP = 2 ** 20;

/**
 * The recent starts of a store. A count alone does not tell an old copy that was opened often from the original. But
 * each start has a random draw, and the copy lacks the draws of the starts that the original has had since.
 */
export interface StartHistory {
  /** The first incarnation with each draw, oldest first. */
  readonly starts: readonly number[];
  /** How many of the last starts have met no peer, as far as is known. */
  readonly unmet: number;
  /** Added to the storage's count of openings. */
  readonly skipped: number;
}

/** The first of the `starts` of a trusted history, which lacks the earlier ones. It is no incarnation. */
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
  // A copy in a restart loop must not push the starts that give it away out of its history.
  if (former !== undefined && unmet >= MAX_UNMET) return repeatedStart(incarnation, former);
  return { incarnation, history: { starts: [...starts, incarnation].slice(-MAX_HISTORY), unmet: unmet + 1, skipped } };
}

/** A start that needs no place in the history, because it has the draw of the last one. Without that, it shows none. */
export function repeatedStart(incarnation: number, history: StartHistory): Start {
  const last = history.starts.at(-1);
  if (last === undefined) return { incarnation, history: undefined };
  return { incarnation: incarnation - drawOf(incarnation) + drawOf(last), history };
}

function drawOf(incarnation: number): number {
  return incarnation % DRAWS;
}

/**
 * Whether a store whose history has these `starts` has never had the start `seen`. That cannot be told of a start
 * before a history that is full, or that is trusted.
 */
export function lacksStart(starts: readonly number[], seen: number): boolean {
  const oldest = starts.find(isOrdered);
  if (oldest === undefined) return false;
  const isComplete = starts.length < MAX_HISTORY && starts[0] !== UNKNOWN;
  if (!isComplete && openedOf(seen) < openedOf(oldest)) return false;
  return !starts.some((start) => drawOf(start) === drawOf(seen));
}

/** A history whose next start is later than every start that a peer has met, and is checked against none. */
export function trustedHistory(former: StartHistory | undefined): StartHistory {
  return { starts: [UNKNOWN], unmet: 0, skipped: (former?.skipped ?? 0) + TRUST_GAP };
}
