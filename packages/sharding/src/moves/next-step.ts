import type { Move, MovePhase } from '../directory/shard-map.js';
import type { MoveStatus } from '../group/orders.js';
import type { Key } from '../keys/key-range.js';

/** How many written ranges may be left for the last round, during which writes wait. */
const MAX_LAST_ROUND_RANGES = 256;
/** After this many rounds the move switches anyway: if writes outpace the copy, more rounds do not help. */
const MAX_ROUNDS = 12;

/** The next step of a move. */
export type MoveStep =
  | { readonly type: 'order'; readonly to: 'source'; readonly order: 'leave' | 'keep' | 'sweep' }
  | { readonly type: 'order'; readonly to: 'target'; readonly order: 'come' | 'sweep' }
  /** The source begins another round. */
  | { readonly type: 'round'; readonly round: number; readonly isLast: boolean }
  /** A piece goes from the source to the target. */
  | { readonly type: 'copy'; readonly round: number; readonly from: Key }
  /** The target begins to serve the range. */
  | { readonly type: 'take'; readonly round: number }
  /** The directory records the next phase. */
  | { readonly type: 'phase'; readonly phase: Exclude<MovePhase, 'copy' | 'cancel'> | 'done' }
  /** The states are inconsistent because of concurrent work. Read them again. */
  | { readonly type: 'look' };

/**
 * The next step of a move, from its state in the directory and in both groups. There is no other record of its
 * progress, so a coordinator on any host can continue it. The three are read at different times. If another
 * coordinator has taken the step meanwhile, repeating it has no effect.
 *
 * No key is ever served by two groups, and no acknowledged write is lost:
 * - The source serves the range until its `round` entry with `isLast`. In its log, a command is either before that
 *   entry, and is copied, or after it, and is rejected.
 * - The target serves the range from its `take` entry on. That names the source's last round, and has an effect only
 *   if the target has all of that round.
 * - A round begins only when the target has all of the previous one. So the last round completes the copy.
 * - Both entries are proposed only in phase `switch`, and a move is rolled back only in phase `cancel`. The
 *   directory's log commits one of these phases, never both.
 */
export function nextStep(
  { id, range, phase }: Pick<Move, 'id' | 'range' | 'phase'>,
  source: MoveStatus,
  target: MoveStatus,
): MoveStep {
  const { leaving } = source;
  const { coming } = target;
  if (source.halted !== undefined || target.halted !== undefined) return { type: 'look' };
  // A group is already in a later move, or its status is older than the phase.
  if (source.last > id || target.last > id) return { type: 'look' };
  if ((phase === 'switch' || phase === 'clean') && (source.last < id || target.last < id)) return { type: 'look' };
  switch (phase) {
    case 'copy': {
      if (source.last < id) return { type: 'order', to: 'source', order: 'leave' };
      if (target.last < id) return { type: 'order', to: 'target', order: 'come' };
      if (leaving === undefined || coming === undefined) return { type: 'look' };
      const { round, touched } = leaving;
      // The first round takes longest, and most is written meanwhile.
      const canSwitch = round > 0 && (touched <= MAX_LAST_ROUND_RANGES || round >= MAX_ROUNDS);
      return (
        copyStep(range.from, round, coming) ??
        (canSwitch ? { type: 'phase', phase: 'switch' } : { type: 'round', round: round + 1, isLast: false })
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
      // Even a group that has not seen the move gets its order, so that a delayed order to begin has no effect.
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
