import { mutantsOf, type Mutant } from '../../mutant.js';

const one = mutantsOf('packages/raft-core/src');
const CATCH_UP = 'consensus/snapshots/catch-up';
const THROTTLE = 'node/snapshots/durable/write-throttle';
const MINORITY = 'liveness: a minority does not stop writes';

/** Faults of checkpoints, and of snapshots that share parts. */
export const CHECKPOINTS: readonly Mutant[] = [
  one(
    'a-checkpoint-does-not-wait-for-its-sync',
    'rule 25',
    'node/snapshots/durable/begin-checkpoint',
    'await trackSync(durable, checkpoint.sync());',
    'void Promise.resolve(trackSync(durable, checkpoint.sync())).catch(() => undefined);',
  ),
  one(
    'a-failed-sync-is-retried',
    'rule 25',
    'node/snapshots/durable/begin-checkpoint',
    'deps.stop(new AppFailedError(index, error));',
    'void new AppFailedError(index, error);',
  ),
  one(
    'checkpoints-ignore-the-cluster-version',
    'rule 25',
    'node/snapshots/durable/begin-checkpoint',
    '(durable.sinceClusterVersion ?? 0)',
    '0',
  ),
  one('files-get-ahead-of-the-log', 'rule 25', 'node/group/applier', 'deps.applyLimit ?? Infinity', 'Infinity'),
  one(
    'files-of-another-cluster-are-opened',
    'rule 25',
    'node/snapshots/durable/open-checkpoint',
    'id !== recorded.id',
    "id === ''",
  ),
  one(
    'old-files-are-opened',
    'rule 25',
    'node/snapshots/durable/open-checkpoint',
    'if (index < recorded.index) return `',
    'if (index < recorded.index) return void `',
  ),
  one(
    'files-of-another-history-are-opened',
    'rule 25',
    'node/snapshots/durable/open-checkpoint',
    ' || log.termAt(index) !== term',
    '',
  ),
  one(
    'stored-commands-are-applied-again',
    'rule 25',
    'node/snapshots/durable/open-checkpoint',
    'position.index > base.index ?',
    'position.index < 0 ?',
  ),
  one(
    'stored-responses-are-not-recovered',
    'rule 25',
    'node/snapshots/durable/open-checkpoint',
    'settle(entry, decision, response)',
    'settle(entry, decision, undefined)',
  ),
  one(
    'a-checkpoint-is-offered',
    'rule 25',
    'consensus/snapshots/snapshot-offers',
    'isCheckpoint(s.snapshot) ? s.exported : ',
    '',
  ),
  one(
    'a-named-part-is-deleted',
    'rule 25',
    'node/snapshots/parts/snapshot-parts',
    'named.add(nonce)',
    'named.delete(nonce)',
  ),
  one(
    'a-missing-part-is-shared',
    'rule 25',
    'node/snapshots/parts/snapshot-parts',
    'return false;',
    'return error instanceof SnapshotNotFoundError;',
  ),
  one(
    'a-damaged-part-is-shared',
    'rule 25',
    'node/snapshots/parts/snapshot-parts',
    'return false;',
    'return !(error instanceof SnapshotNotFoundError);',
  ),
  one('an-install-overlaps-a-sync', 'rule 25', 'node/snapshots/snapshot-installer', 'await sync;', 'void sync;'),
  one(
    'a-repair-does-not-pin-its-snapshot',
    'rule 25',
    'node/snapshots/transfer/snapshot-fetch',
    'lacksState || leader',
    'lacksState && leader',
  ),
  one(
    'a-start-keeps-unnamed-parts',
    'rule 25',
    'node/snapshots/snapshot-retention',
    '!partial && this.#retained',
    'partial && this.#retained',
  ),
  one('an-export-retains-no-entries', 'rule 25', CATCH_UP, '[trailing.exporting, ', '[undefined, '),
  one('an-export-retains-entries-without-limit', 'rule 25', CATCH_UP, 'trailing) <= 1)', 'trailing) < Infinity)'),
  one(
    'the-throttle-has-no-bound',
    MINORITY,
    THROTTLE,
    'isAhead && now < releaseAt ? releaseAt',
    'isAhead ? Math.max(releaseAt, now + 1)',
  ),
  one('the-throttle-waits-for-a-stalled-follower', MINORITY, THROTTLE, 'isStalled ? 0', 'isStalled && now < 0 ? 0'),
  one(
    'an-install-begins-without-space',
    'rule 17',
    'node/snapshots/transfer/snapshot-fetch',
    'durableState !== undefined',
    'durableState === null',
  ),
  one(
    'full-disk-install-ignores-the-size-of-files',
    'rule 17',
    'node/snapshots/transfer/snapshot-fetch',
    'checkSpace(stateSize)',
    'checkSpace(record.size)',
  ),
  one(
    'full-disk-keeps-a-stale-export',
    'rule 17',
    'node/snapshots/durable/snapshot-exporter',
    'SHRUNK_FRACTION = 0.9',
    'SHRUNK_FRACTION = 0',
  ),
  one(
    'full-disk-delays-snapshots-for-minutes',
    'rule 17',
    'node/snapshots/snapshot-retry',
    'MAX_FULL_BACKOFF = 8',
    'MAX_FULL_BACKOFF = 800',
  ),
  one('the-throttle-never-ends', MINORITY, THROTTLE, 'begunAt < options.electionTimeoutMax', 'begunAt < 0'),
];
