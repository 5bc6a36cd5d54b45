import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const kit = mutantsOf('packages/cli/src');
const machine = mutantsOf('apps/lock/src/machine');
const kvs = mutantsOf('apps/kvs/src');
const etcd = mutantsOf('apps/kvs/src/api/etcd/backup');
const IMPORTED = 'kvs: an import from etcd is complete, or is refused';
const PROTECTED = 'kvs: a protected store stays protected over an import';
const LEFTOVER = 'rule 19: a restore never ends with the data of an earlier attempt';
const SENT = 'rule 21: a backup that is sent is served completely, or not at all';
const REVOKED = 'a revoked certificate stays revoked after a restore';
const TOKENS = 'lock: tokens grow, also over a restore';

/** Faults in bootstrapping a cluster from a backup, and in commands that need a newer cluster version. */
export const RESTORE: readonly Mutant[] = [
  core(
    'a-refused-replica-with-first-entries-is-not-blank',
    'rule 19: a store that no record names can be renewed',
    'node/group/group',
    'bound !== undefined && bound !== identity.store',
    'false',
  ),
  kit(
    'a-restored-cluster-gives-indexes-of-the-old-one-again',
    TOKENS,
    'backup/restore-source',
    'restoreIndex ?? snapshotIndex + RESTORE_GAP',
    'restoreIndex ?? snapshotIndex',
  ),
  kit(
    'restored-cluster-ignores-its-start-index',
    TOKENS,
    'backup/restore-source',
    'restoreIndex ?? snapshotIndex + RESTORE_GAP',
    'snapshotIndex + RESTORE_GAP',
  ),
  kit(
    'a-restored-cluster-has-the-state-as-it-was',
    'lock: sessions end with their cluster',
    'backup/restore-source',
    '{ state }',
    '{}',
  ),
  kvs(
    'a-backup-keeps-a-failed-transfer',
    'kvs: a backup has every key once',
    'shards/backup/joined-store',
    'this.#spool.truncate(position);',
    'this.#spool.truncate(Math.max(position, this.#spool.position));',
  ),
  mutantsOf('packages/node/src')(
    'a-sharded-cluster-has-one-id-for-all-backups',
    'rule 19: members with different backups form no cluster',
    'run/run-node',
    'members.length > 1',
    'members.length < 0',
  ),
  core(
    'a-node-with-a-backup-joins-an-earlier-restore',
    LEFTOVER,
    'node/bootstrap/restore-conflict',
    'isSameBackup && (isBound || (member === undefined && hasLeader))',
    'isSameBackup',
  ),
  core(
    'a-late-member-joins-the-restore-of-another-backup',
    LEFTOVER,
    'node/bootstrap/restore-conflict',
    'isSameBackup && (isBound ||',
    '(isBound ||',
  ),
  core('an-init-overtakes-a-restore', SENT, 'node/bootstrap/sent-backup', "running === 'Restore' || ", ''),
  core(
    'a-restore-overtakes-an-init',
    SENT,
    'node/bootstrap/sent-backup',
    ' || (isRestore && running !== undefined)',
    '',
  ),
  core(
    'a-restore-includes-an-older-build',
    SENT,
    'node/bootstrap/sent-backup',
    'acceptsBackup !== true',
    'acceptsBackup === null',
  ),
  core(
    'a-restore-needs-no-space',
    SENT,
    'node/bootstrap/sent-backup',
    'SPACE_FACTOR * size',
    'SPACE_FACTOR * size * 0',
  ),
  core('a-sent-backup-is-not-used', SENT, 'node/bootstrap/init', '{ ...record, restore: backup.restore }', 'record'),
  core(
    'a-restore-forgets-revocations',
    REVOKED,
    'node/bootstrap/restored-revocations',
    '{ ...initial, removals }',
    'initial',
  ),
  core(
    'a-restore-begins-with-a-revoked-member',
    REVOKED,
    'node/bootstrap/restored-revocations',
    'revoked.length === 0',
    'revoked.length >= 0',
  ),
  core(
    'a-moved-replica-revokes-after-a-restore',
    REVOKED,
    'node/bootstrap/restored-revocations',
    'shardPolicy === undefined &&',
    'shardPolicy === null &&',
  ),
  core('two-members-number-one-restore', TOKENS, 'node/bootstrap/init', 'if (renumbers && ', 'if (!renumbers && '),
  core('a-refused-backup-is-kept', SENT, 'node/bootstrap/init', 'await spool.clear();', ''),
  core(
    'another-bootstrap-follows-an-interrupted-restore',
    SENT,
    'node/bootstrap/init',
    'boundTo !== cluster',
    "boundTo === ''",
  ),
  etcd(
    'an-import-forgets-the-revision-of-a-compaction',
    IMPORTED,
    'import/import-store',
    'Math.max(1, keys.revision, compactRevision)',
    'Math.max(1, keys.revision, 0 * compactRevision)',
  ),
  etcd(
    'an-import-drops-large-keys-in-silence',
    IMPORTED,
    'import/import-keys',
    'if (keys.length > 0) throw',
    'if (keys.length < 0) throw',
  ),
  etcd(
    'an-import-skips-the-checksum',
    IMPORTED,
    'bolt/bolt-file',
    'if (file.hasChecksum) await',
    'if (file.hasChecksum && source.size < 0) await',
  ),
  etcd(
    'an-import-reads-the-older-meta-page',
    IMPORTED,
    'bolt/bolt-file',
    'second.transaction > (first?.transaction ?? -1)',
    'first === undefined',
  ),
  etcd(
    'a-snapshot-of-kvs-is-imported-with-users-disabled',
    PROTECTED,
    'import/import-users',
    'auth.isEnabled || seed.length > 0',
    'auth.isEnabled',
  ),
  etcd(
    'an-import-brings-back-passwords-that-etcd-has-changed',
    PROTECTED,
    'import/import-users',
    'kvs.users?.revision === auth.revision',
    'kvs.users !== undefined',
  ),
  etcd(
    'an-imported-secret-can-be-guessed',
    PROTECTED,
    'import/import-users',
    'hashes.length === 0 && seed.length === 0',
    'hashes.length < 0',
  ),
  kvs(
    'a-bcrypt-hash-is-written-in-an-older-state',
    'rule 20',
    'machine/snapshot/users-items',
    'isBcrypt(password)) return true;',
    'isBcrypt(password)) return false;',
  ),
  kvs('bcrypt-runs-at-any-cost', PROTECTED, 'machine/users/bcrypt', '<= MAX_BCRYPT_COST;', '<= MAX_BCRYPT_COST + 1;'),
  kit(
    'a-backup-is-not-read-before-it-gets-its-name',
    'a backup is complete or absent',
    'backup/snapshot-file',
    'await verifyAnyBackup(readFile(temporary), readState);',
    '{ header: last as unknown as ResourceHeader, groups: undefined };',
  ),
  kit(
    'backup-overwrites-another',
    'a backup is complete or absent',
    'backup/snapshot-file',
    'if (replace) await',
    'if (replace || file !== temporary) await',
  ),
  core(
    'a-changed-snapshot-keeps-its-index',
    TOKENS,
    'node/bootstrap/restore',
    '{ ...header, index, term,',
    '{ ...header, term,',
  ),
  core('a-cluster-begins-before-its-backup', TOKENS, 'node/bootstrap/restore', '|| index < header.index', ''),
  machine(
    'sessions-live-on-in-a-restored-cluster',
    'lock: sessions end with their cluster',
    'snapshot/restored-state',
    'yield* encodeState(store);',
    'yield* encodeState(backedUp);',
  ),
  machine(
    'quotas-are-not-restored',
    'lock: quotas are part of the state',
    'snapshot/restored-state',
    'if (quotas !== undefined)',
    'if (quotas === undefined)',
  ),
  core(
    'app-does-not-get-the-cluster-version',
    'rule 20',
    'node/group/group-writes',
    'validate?.(payload, { clusterVersion, appVersion })',
    'validate?.(payload, { clusterVersion: Infinity, appVersion })',
  ),
  core(
    'command-is-appended-after-a-version-rollback',
    'rule 20',
    'node/group/group-writes',
    'this.#recheckVersions(this.#proposals.takeQueued()),',
    'this.#proposals.takeQueued(),',
  ),
  core(
    'a-build-below-the-app-version-stands-for-election',
    'rule 20',
    'consensus/election/election',
    'checkAppVersion(s.configuration, s.identity.appVersion);',
    'checkAppVersion(s.configuration, Infinity);',
  ),
  core(
    'a-build-below-the-app-version-goes-on',
    'rule 20',
    'consensus/membership/builds',
    '.configuration, s.identity.appVersion);',
    '.configuration, Infinity);',
  ),
];
