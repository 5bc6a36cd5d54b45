import type { Trailing } from '../effects.js';
import type { Progress } from '../replication/progress.js';
import type { ConsensusState } from '../state.js';

/** A follower or an export that needs the entries after `index`. */
export interface CatchUp {
  readonly index: number;
  /** The bytes of its snapshot. An estimate while that is being made. */
  readonly size: number;
  /** How many of them are stored or fetched. */
  readonly copied: number;
}

type State = Readonly<ConsensusState>;

/** Defined from the offer of a snapshot until the follower has reached the commit index, while it responds. */
export function catchUpOf(s: State, { catchUpFrom, offer, matchIndex, lastContact }: Progress): CatchUp | undefined {
  if (catchUpFrom === undefined || s.now - lastContact >= s.options.snapshotPatience) return undefined;
  const { index, size } = catchUpFrom;
  return { index: Math.max(index, matchIndex), size, copied: matchIndex >= index ? size : (offer?.received ?? 0) };
}

/** The needed entries, as a fraction of what the log retains at most. Above 1, they are not retained. */
export function retentionUsed(
  { log }: State,
  { index, size }: Pick<CatchUp, 'index' | 'size'>,
  { fetchingBytes, growth = 0 }: Pick<Trailing, 'fetchingBytes' | 'growth'>,
): number {
  if (index < log.baseIndex) return Infinity;
  return log.bytesAfter(index) / Math.max(1, fetchingBytes, growth * Math.max(1, size));
}

/**
 * Checkpoints are frequent however large the state is, so many occur while a snapshot is made and fetched. The entries
 * after it are retained for as long as a group without checkpoints would wait with its next snapshot.
 * @returns The index up to which the log may be compacted.
 */
export function catchUpIndex(s: State, trailing: Trailing): number {
  const followers = Array.from(s.leadership?.peers.values() ?? [], (p) => catchUpOf(s, p));
  let limit = Infinity;
  for (const each of [trailing.exporting, ...followers])
    if (each !== undefined && retentionUsed(s, each, trailing) <= 1) limit = Math.min(limit, each.index);
  return limit;
}
