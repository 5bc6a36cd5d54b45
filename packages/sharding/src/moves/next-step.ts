import type { Move, MovePhase } from '../directory/shard-map.js';
import type { Standing } from '../group/orders.js';
import type { Key } from '../keys/key-range.js';

/** Ranges that may be left for the last round, during which writes wait. */
const FEW = 256;
/** After so many rounds the last one comes in any case: if writes are faster than copies, another one leaves no less. */
const MAX_ROUNDS = 12;

/** What is to be done next for a move. */
export type MoveStep =
  | { readonly type: 'order'; readonly to: 'source'; readonly order: 'leave' | 'keep' | 'sweep' }
  | { readonly type: 'order'; readonly to: 'target'; readonly order: 'come' | 'sweep' }
  /** The source begins another round. */
  | { readonly type: 'round'; readonly round: number; readonly isLast: boolean }
  /** A piece goes from the source to the target. */
  | { readonly type: 'copy'; readonly round: number; readonly from: Key }
  /** The target begins to serve the range. */
  | { readonly type: 'take'; readonly round: number }
  /** The directory is told. */
  | { readonly type: 'phase'; readonly phase: Exclude<MovePhase, 'copy' | 'cancel'> | 'done' }
  /** What was seen does not fit together, since somebody else is at work. */
  | { readonly type: 'look' };

/**
 * The next step of a move, from what the directory and both groups say of it. There is no other memory of how far a move is: whoever looks,
 * on whatever host, goes on from there. They are asked one after the other, and others may be at work meanwhile. Then the step has been made
 * already, and has no effect.
 *
 * No key is ever served by two groups, and nothing that was acknowledged is lost:
 * - The source serves the range up to its entry `round` with `isLast`. Its log has one order: a command stands before that entry, and is copied,
 *   or behind it, and is refused.
 * - The target serves the range from its entry `take` on. That names the round which the entry of the source has begun, and has an effect only if
 *   the target has all of this round.
 * - Each round begins only when the target has all of the one before. So the last one completes the copy.
 * - Both entries are asked for in phase `switch` alone, and the move is given up in phase `cancel` alone. The log of the directory has one of the
 *   two, never both.
 */
export function nextStep(
  { id, range, phase }: Pick<Move, 'id' | 'range' | 'phase'>,
  source: Standing,
  target: Standing,
): MoveStep {
  const { leaving } = source;
  const { coming } = target;
  if (source.halted !== undefined || target.halted !== undefined) return { type: 'look' };
  // They are in a later move already, or have not told yet of what the phase shows to be done.
  if (source.last > id || target.last > id) return { type: 'look' };
  if ((phase === 'switch' || phase === 'clean') && (source.last < id || target.last < id)) return { type: 'look' };
  switch (phase) {
    case 'copy': {
      if (source.last < id) return { type: 'order', to: 'source', order: 'leave' };
      if (target.last < id) return { type: 'order', to: 'target', order: 'come' };
      if (leaving === undefined || coming === undefined) return { type: 'look' };
      const { round, touched } = leaving;
      // The first round takes longest, and most is written meanwhile.
      const isNear = round > 0 && (touched <= FEW || round >= MAX_ROUNDS);
      return (
        copyStep(range.from, round, coming) ??
        (isNear ? { type: 'phase', phase: 'switch' } : { type: 'round', round: round + 1, isLast: false })
      );
    }
    case 'switch': {
      if (coming === undefined) return { type: 'phase', phase: 'clean' };
      if (leaving === undefined) return { type: 'look' };
      const { round, isReleased } = leaving;
      return (
        copyStep(range.from, round, coming) ??
        (isReleased ? { type: 'take', round } : { type: 'round', round: round + 1, isLast: true })
      );
    }
    case 'clean':
      if (leaving !== undefined || source.isUnswept) return { type: 'order', to: 'source', order: 'sweep' };
      return { type: 'phase', phase: 'done' };
    case 'cancel':
      // Also if they have not heard of it: an order to begin that is still under way has no effect from then on.
      if (source.last < id || leaving !== undefined) return { type: 'order', to: 'source', order: 'keep' };
      if (target.last < id || coming !== undefined || target.isUnswept)
        return { type: 'order', to: 'target', order: 'sweep' };
      return { type: 'phase', phase: 'done' };
  }
}

/** Undefined if the target has all of the round. */
function copyStep(
  first: Key,
  round: number,
  { round: at, next }: { round: number; next?: Key | undefined },
): MoveStep | undefined {
  if (next !== undefined) return { type: 'copy', round: at, from: next };
  return at < round ? { type: 'copy', round, from: first } : undefined;
}
