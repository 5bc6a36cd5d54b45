import { mutantsOf, type Mutant } from '../../mutant.js';

const one = mutantsOf('packages/node/src/archive');
const RULE = 'rule 27';

/** Faults of continuous backup. */
export const ARCHIVE: readonly Mutant[] = [
  one(
    'a-new-cluster-continues-the-archive-of-a-lost-one',
    RULE,
    'member-check',
    'present.size > 0 && missing()',
    'present.size < 0 && missing()',
  ),
  one(
    'an-old-copy-continues-the-archive',
    RULE,
    'log-upload',
    'stored.batch.slice(...range).bytes) !== 0) return true;',
    'stored.batch.slice(...range).bytes) !== 0) return false;',
  ),
  one(
    'old-backups-are-deleted-for-an-unverified-one',
    RULE,
    'backups',
    'await verifyBackupBytes(throttled(archive.get(backup.name, signal), signal))',
    'await Promise.resolve()',
  ),
  one(
    'a-restore-ends-silently-at-a-gap',
    RULE,
    'restore-point',
    'if (!hasShards && !isReached && point.index < end.index) {',
    'if (!hasShards && !isReached && point.index < 0) {',
  ),
  one(
    'a-date-is-restored-despite-a-wrong-clock',
    RULE,
    'restore-point',
    'if (last.index >= first)',
    'if (last.index < -1)',
  ),
  one(
    'a-replay-ignores-the-logged-digests',
    RULE,
    'replay',
    'areComparable(each, own) && each.value !== own.value',
    'areComparable(each, own) && each.value !== each.value',
  ),
];
