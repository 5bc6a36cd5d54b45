// The archive as a survivor: it may have writes that all surviving replicas lack.
// The comparison reads only the ends of the log and the headers of backups, so it does not show that a restore works.
// Each message that may lead to a restore, or to giving one up, therefore names `raftctl archive verify`.
import { eraOf } from '@lolraft/raft-core/internal';
import { groupsText } from '../diagnosis/names.js';
import type { InspectedReplica } from './host-state.js';
import { refuseRecovery } from './losses.js';

/** The groups whose entries a message describes. It only names further ones. */
const DESCRIBED_GROUPS = 5;
const OTHER_GROUPS =
  ', and sets the groups other than main back to their last backups. To keep only such a group, copy its newest ' +
  'intact backup below groups/, recover, and restore the copy under another name (docs/reference/groups.md#one-group)';
const OWN_ENTRIES = '. The entries of elections and backups count too: "raftctl archive log" shows the real writes';
const PRUNED = ', but newer backups replace those of groups other than main: copy the ones that you need now';

/** The last entry of a group that an archive has. */
export interface ArchivedPosition {
  readonly group: string;
  readonly term: number;
  readonly index: number;
}

export interface ArchivedWrites {
  readonly location: string;
  readonly history: string;
  /** Of its newest entry or backup, in milliseconds since 1970. */
  readonly date: number;
  /** Undefined for a backup of shards by an older build. */
  readonly positions: readonly ArchivedPosition[] | undefined;
  /** Whether it has groups beside `main`, which are older than `date`. Older builds report none of them. */
  readonly hasGroups?: boolean;
  /** Whether it has the log of the first group in `positions`. With shards it has none. Older builds do not say. */
  readonly hasLog?: boolean;
  /** The groups other than `main` whose newest backup has a damaged header. */
  readonly damaged?: readonly string[];
}

/**
 * The result of reading an archive. Null if the cluster has none. `failure` says why its archive was not read, and
 * `unknown` why it is not known whether it has one.
 */
export type ArchiveReading = ArchivedWrites | { readonly failure: string } | { readonly unknown: string } | null;

export interface ArchiveCheck {
  /** The replicas from which the recovery would go on. */
  readonly survivors: readonly Pick<InspectedReplica, 'group' | 'lastTerm' | 'lastIndex'>[];
  /** Whether it would serve keys without their data. A backup has all keys. */
  readonly servesEmpty?: boolean | undefined;
  readonly dropArchived: boolean | undefined;
}

/**
 * @returns Warnings for the operator.
 * @throws {AppError} if the recovery would or might drop archived writes without consent.
 */
export function checkArchivedWrites(archived: ArchiveReading, check: ArchiveCheck): string[] {
  if (archived === null) return [];
  if ('unknown' in archived) return [notCompared(archived.unknown)];
  if ('failure' in archived) {
    const finding = notCompared(archived.failure);
    if (check.dropArchived === true) return [finding];
    return refuseRecovery(
      `${finding}. Make it readable, or name it with --archive if you recover a directory. If it is damaged or ` +
        'incomplete, "raftctl archive verify" with its location shows what a restore still reaches. ' +
        'To recover without its writes, add --drop-archived',
    );
  }
  const { location, history, positions } = archived;
  const damage = damageWarnings(archived);
  const date = new Date(archived.date).toISOString();
  const behind = check.survivors.flatMap((survivor) => {
    const ahead = positions?.findLast((each) => each.group === survivor.group && isAhead(each, survivor));
    return ahead === undefined ? [] : { ahead, survivor };
  });
  const dropped = behind
    .slice(0, DESCRIBED_GROUPS)
    .map(
      ({ ahead, survivor }) =>
        `group ${ahead.group} up to entry ${ahead.index} of term ${ahead.term}, ` +
        `while its survivor ends at entry ${survivor.lastIndex} of term ${survivor.lastTerm}`,
    );
  const others = behind.slice(DESCRIBED_GROUPS).map(({ survivor }) => survivor.group);
  if (others.length > 0) dropped.push(`also of ${others.sort().join(', ')}`);
  if (check.servesEmpty === true) dropped.push('the keys that would be served empty');
  if (dropped.length === 0)
    return positions === undefined ? [notCompared(`the backup of ${date} in ${location} names no entries`)] : damage;
  const finding = `the archive ${location}, as of ${date}, has writes that this recovery drops: ${dropped.join('; ')}`;
  if (check.dropArchived === true)
    return [`${finding}. They stay in its history ${history}${archived.hasGroups === true ? PRUNED : ''}`, ...damage];
  const isInLog = archived.hasLog === true && behind.every(({ ahead }) => ahead === positions?.[0]);
  return refuseRecovery(
    `${finding}. To keep them, check that ${verifyCommand(location)} finds the archive intact, and restore instead, ` +
      `on empty nodes: "raftctl init --from ${location} --cluster ${history}"${parametersHint(location)} ` +
      '(docs/runbooks/backup-and-restore.md). ' +
      `That drops all writes after that date${archived.hasGroups === true ? OTHER_GROUPS : ''}. ` +
      `To recover without the archived writes, add --drop-archived${isInLog ? OWN_ENTRIES : ''}` +
      damage.map((text) => `. Also, ${text}`).join(''),
  );
}

function damageWarnings({ location, damaged = [] }: ArchivedWrites): string[] {
  if (damaged.length === 0) return [];
  return [
    `the newest backup of ${groupsText(damaged)} is damaged, and was not compared. A restore sets such a group back ` +
      `further, or lacks it: see ${verifyCommand(location)}`,
  ];
}

const verifyCommand = (location: string): string => `"raftctl archive verify ${location}"`;

function notCompared(why: string): string {
  return `the survivors were not compared with an archive, which may have newer writes: ${why}`;
}

/** A longer log of an earlier term ends with entries that were never committed. A later era uses indexes again. */
function isAhead({ term, index }: ArchivedPosition, survivor: ArchiveCheck['survivors'][number]): boolean {
  return term > survivor.lastTerm || (index > survivor.lastIndex && eraOf(term) === eraOf(survivor.lastTerm));
}

/** The location of a bucket omits its parameters, which may have credentials. A command needs them. */
export function parametersHint(location: string): string {
  return location.startsWith('s3:') ? ' with the parameters of your URL, such as endpoint' : '';
}
