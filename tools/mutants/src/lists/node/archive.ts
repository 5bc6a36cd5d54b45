import { mutantsOf, type Mutant } from '../../mutant.js';

const one = mutantsOf('packages/node/src/archive');
const RULE = 'rule 27';

/** Faults of continuous backup. */
export const ARCHIVE: readonly Mutant[] = [
  one(
    'a-new-cluster-continues-the-archive-of-a-lost-one',
    RULE,
    'member-check',
    'ofEra.findLast(({ hasMember }) => hasMember)',
    'ofEra.at(-1)',
  ),
  one(
    'an-old-copy-continues-the-archive',
    RULE,
    'log-upload',
    'if (!archived.equals(own.bytes)) return true;',
    'if (!archived.equals(own.bytes)) return false;',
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
  one('no-backup-follows-keep', RULE, 'backups', 'newest.index < this.#source.keptAt() ||', ''),
  one('a-shard-with-a-lower-term-continues-the-archive', RULE, 'positions', 'position.term < term || ', ''),
  one('originals-are-deleted-for-a-damaged-merge', RULE, 'merge', 'if (readBack instanceof Error) throw readBack;', ''),
  one(
    'originals-are-deleted-before-the-version-is-raised',
    RULE,
    'pruning',
    'schedule.prune && !mayRollBack()',
    'schedule.prune || !mayRollBack()',
  ),
  one('a-merge-spans-a-gap', RULE, 'merge', 'first <= previous.index + 1', 'first <= previous.index + 2'),
  one(
    'the-end-of-a-log-depends-on-the-listing',
    RULE,
    'parts',
    'return segments.sort(order).slice(0, limit);',
    'return segments.slice(0, limit).sort(order);',
  ),
  one(
    'a-mistyped-schedule-deletes-history',
    RULE,
    'retention',
    '!hasRetention && then > every',
    '!hasRetention && then < 0',
  ),
  one(
    'a-child-hides-later-writes-of-its-parent',
    RULE,
    'histories',
    'index <= seen.index && date <= seen.date',
    'index + seen.index + date > 0',
  ),
  one('a-restore-guesses-between-ends', RULE, 'choose-history', 'meant.size === 1 &&', 'meant.size >= 1 &&'),
  one('a-restore-ignores-a-newer-sibling', RULE, 'restore-point', 'if (newer.length > 0)', 'if (newer.length < 0)'),
  one(
    'an-empty-cluster-starts-beside-its-archive',
    RULE,
    'bootstrap-check',
    'if (named !== undefined) return named;',
    'if (named !== undefined) return undefined;',
  ),
  one('a-restart-brings-no-backup', RULE, 'backups', 'this.#source.mayNeedOtherCode(newest)', 'newest.index < 0'),
  one(
    'another-build-of-sqlite-brings-no-backup',
    RULE,
    'restart-check',
    '(await readReplayBuild(archive, backup, signal)) !== replayBuild',
    '(await readReplayBuild(archive, backup, signal)) === undefined',
  ),
  one(
    'a-restart-hides-a-keep',
    RULE,
    'restart-check',
    "?.type === 'keep') return false;",
    "?.type === 'keep') continue;",
  ),
  mutantsOf('apps/raftctl/src/online')(
    'compact-drops-a-log-that-the-archive-lacks',
    RULE,
    'compact-command',
    'if (guardsArchive) await requireArchivedLog(call);',
    'if (guardsArchive && erases) await requireArchivedLog(call);',
  ),
  one('a-crash-loop-floods-the-archive', RULE, 'backups', 'length < free ? 0', 'length < 100 * free ? 0'),
];
