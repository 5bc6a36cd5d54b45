import { Consensus } from '../../consensus/consensus.js';
import type { LogBase } from '../../consensus/log/log.js';
import { checkCommittedAppVersion } from '../../consensus/membership/builds.js';
import type { ConsensusOptions } from '../../consensus/options.js';
import type { Identity } from '../../consensus/state.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import { CorruptionError } from '../../model/errors.js';
import { decodeNotes } from '../../model/notes.js';
import type { RaftStorage, StoredGroup } from '../../ports/storage.js';

/**
 * Rebuilds a group's consensus state from the storage: hard state, log base, and all entries, verified in pages of
 * `pageBytes`. Memory use does not grow with the log.
 * @param throwIfCancelled Called before each read. Throws to cancel the recovery.
 * @param onBatch Receives the entries in log order.
 * @throws {CorruptionError} if the log has a gap or is inconsistent.
 */
export async function recoverConsensus(
  storage: Pick<RaftStorage, 'read'>,
  stored: StoredGroup,
  identity: Identity,
  options: ConsensusOptions,
  pageBytes: number,
  seed: number,
  now: () => number,
  throwIfCancelled: () => void = () => undefined,
  onBatch: (batch: EntryBatch) => void = () => undefined,
): Promise<Consensus> {
  const { group, snapshot, firstIndex, lastIndex } = stored;
  if (firstIndex > snapshot.index + 1)
    throw new CorruptionError(
      `group ${group}: the log begins at ${firstIndex}, leaving a gap after the snapshot at ${snapshot.index}`,
    );
  const base = firstIndex <= snapshot.index ? await oldestKept(storage, stored) : undefined;
  if ((stored.commitIndex ?? 0) > lastIndex)
    throw new CorruptionError(`group ${group}: the log ends at ${lastIndex}, and ${stored.commitIndex} was committed`);
  const recovered = { ...stored, base, notes: decodeNotes(stored.notes) };
  const consensus = new Consensus(identity, recovered, options, seed, now());
  let next = (base?.index ?? snapshot.index) + 1;
  while (next <= lastIndex) {
    throwIfCancelled();
    const batch = await storage.read(group, next, lastIndex, pageBytes);
    if (batch.firstIndex !== next || batch.count === 0)
      throw new CorruptionError(`group ${group}: entry ${next} is missing`);
    consensus.recover(batch);
    onBatch(batch);
    next = batch.lastIndex + 1;
  }
  const { log } = consensus.state;
  if (log.termAt(snapshot.index) !== snapshot.term) {
    throw new CorruptionError(
      `group ${group}: the entry at ${snapshot.index} is of term ${String(log.termAt(snapshot.index))}, ` +
        `that of the snapshot of term ${snapshot.term}`,
    );
  }
  if (log.lastTerm > stored.hardState.term) {
    throw new CorruptionError(
      `group ${group}: the log reaches term ${log.lastTerm}, but the hard state says ${stored.hardState.term}: ` +
        'the hard state is older than the log',
    );
  }
  checkCommittedAppVersion(consensus.state);
  return consensus;
}

/** The first entry left by compaction. It becomes the log's base, because the term of its predecessor is unknown. */
async function oldestKept(storage: Pick<RaftStorage, 'read'>, { group, firstIndex }: StoredGroup): Promise<LogBase> {
  const batch = await storage.read(group, firstIndex, firstIndex, 1);
  if (batch.firstIndex !== firstIndex) throw new CorruptionError(`group ${group}: entry ${firstIndex} is missing`);
  return { index: firstIndex, term: batch.term(firstIndex), time: batch.time(firstIndex) };
}
