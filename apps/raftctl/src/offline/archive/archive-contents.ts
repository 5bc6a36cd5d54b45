import { EXIT } from '@lolraft/cli';
import { table } from '@lolraft/cli/internal';
import { openBucket } from '@lolraft/cli/backup/internal';
import {
  type Backup,
  type Fork,
  forkText,
  type History,
  historyText,
  isDamage,
  listHistories,
  LogTree,
  openArchive,
  periodsOf,
  type Point,
  pointText,
  readFork,
  readSegments,
  type Segment,
  SHARDS,
  segmentsAfter,
  verifyBackupBytes,
} from '@lolraft/node/internal';
import type { Archive } from '@lolraft/raft-core';
import { printable } from '@lolraft/raft-core/internal';
import { dateText } from '../../app-entries.js';
import type { Call } from '../../command.js';
import {
  backupsByGroup,
  type GroupBackupList,
  groupLines,
  type GroupsVerdict,
  judgeGroups,
  lacksGroups,
  verifyGroupObjects,
} from './archive-groups.js';

/** Milliseconds for which the log may end before a new backup, because it is uploaded at intervals. */
const UPLOAD_GRACE = 60_000;

const NOT_CHECKED = 'whether the code of the app loads these backups, and replays the log with the same results';

type ArchiveCall = Call<{ readonly cluster?: string }>;

interface Listing extends History {
  readonly segments: readonly Segment[];
  readonly groups: readonly GroupBackupList[];
  /** What a restore of the groups gives. Only a verification sets this and `fork`. */
  readonly verdict?: GroupsVerdict | undefined;
  readonly fork?: Fork | undefined;
}

/** By the name of each part that was read, or the id of a history for its groups: what is wrong, if anything. */
type Problems = Map<string, string | undefined>;

export async function archiveLs(call: ArchiveCall, location: string): Promise<number> {
  using opened = await openArchive(location, openBucket);
  show(call, await list(opened.archive, call.options.cluster));
  return EXIT.ok;
}

export async function archiveVerify(call: ArchiveCall, location: string): Promise<number> {
  const { terminal, options } = call;
  using opened = await openArchive(location, openBucket);
  const problems: Problems = new Map();
  const damagedIn = (all: readonly Listing[]): number =>
    all.flatMap(({ backups, segments }) => [...backups, ...segments]).filter(({ name }) => problems.get(name)).length;
  let listings = await list(opened.archive, options.cluster);
  const forks = new Map<string, Fork | undefined>();
  for (;;) {
    for (const listing of listings) {
      const tree = await read(call, opened.archive, listing, problems).finally(() => terminal.progress(undefined));
      if (tree.hasFork) forks.set(listing.id, await readFork(opened.archive, listing));
    }
    // A part that the leader has pruned or merged meanwhile is no damage.
    const current = damagedIn(listings) === 0 ? listings : await list(opened.archive, options.cluster);
    if (damagedIn(current) === damagedIn(listings)) break;
    listings = current.map((each) => upToFormerEnd(each, listings));
  }
  for (const [i, listing] of listings.entries()) {
    const { id } = listing;
    problems.set(id, (await verifyGroupObjects(terminal, opened.archive, id)).join('; ') || undefined);
    listings[i] = { ...listing, fork: forks.get(id), verdict: await judgeGroups(terminal, opened.archive, id) };
  }
  if (show(call, listings, problems)) return EXIT.ok;
  if (!call.json) terminal.note(`raftctl: ${opened.archive.location} has ${faultOf(listings)}`);
  return EXIT.failed;
}

/** A history that another continues is not the one that a restore takes. */
const isIncomplete = ({ isEnd, verdict }: Listing): boolean => isEnd && lacksGroups(verdict);

function faultOf(listings: readonly Listing[]): string {
  if (listings.some(({ fork }) => fork !== undefined)) return 'different logs in one history';
  return listings.some(isIncomplete) ? 'no complete backup of its groups' : 'damage or a gap';
}

/** Leaves out newer segments, or the verification would never catch up with a busy leader. */
function upToFormerEnd(current: Listing, former: readonly Listing[]): Listing {
  const { end } = former.find(({ id }) => id === current.id) ?? current;
  const last = Math.max(end.index, current.backups[0]?.index ?? 0);
  return { ...current, end, segments: current.segments.filter(({ first }) => first <= last) };
}

async function list(archive: Archive, cluster: string | undefined): Promise<Listing[]> {
  const listings: Listing[] = [];
  for (const history of await listHistories(archive, cluster))
    listings.push({
      ...history,
      segments: await segmentsAfter(archive, history.id, 0),
      groups: await backupsByGroup(archive, history.id),
    });
  return listings;
}

/** Reads the parts that `problems` lacks, and adds them. Returns how they fit together. */
async function read({ terminal }: Call, archive: Archive, listing: Listing, problems: Problems): Promise<LogTree> {
  const tree = new LogTree(listing);
  const isNew = ({ name }: Backup | Segment): boolean => !problems.has(name);
  for (const backup of listing.backups.filter(isNew)) {
    const { name, date, version } = backup;
    terminal.progress(`verifying the backup of ${dateText(date)}`);
    try {
      const header = await verifyBackupBytes(archive.get(name));
      if (version !== SHARDS) tree.addBackup(backup, header);
      problems.set(name, undefined);
    } catch (error) {
      if (!isDamage(error)) throw error;
      problems.set(name, `${name} is damaged: ${error.message}`);
    }
  }
  for await (const [segment, result, link] of readSegments(archive, listing.segments.filter(isNew))) {
    terminal.progress(`verifying the log: ${pointText(segment)}`);
    problems.set(segment.name, result instanceof Error ? result.message : undefined);
    if (!(result instanceof Error)) tree.addSegment(segment, result, link);
  }
  return tree;
}

/** Prints what can be restored. Returns whether there is no damage, no gap, no fork and no lack of groups. */
function show(call: Call, listings: readonly Listing[], problems?: Problems): boolean {
  const clusters = listings.map((listing) => summaryOf(listing, problems));
  const ok =
    clusters.every(({ damaged = [], gaps, fork }) => damaged.length + gaps.length === 0 && fork === undefined) &&
    !listings.some(isIncomplete);
  const isComplete = ok && !listings.some(({ verdict }) => lacksGroups(verdict));
  call.show(
    () => [
      clusters.map((each, i) => `${headingOf(listings[i] as Listing)}\n${summaryText(each)}`).join('\n\n'),
      ...(problems === undefined ? [] : [`\nnot checked: ${NOT_CHECKED}. A drill shows that`]),
      ...(problems !== undefined && isComplete ? ['all is well with the stored objects'] : []),
    ],
    () => ({ ok: problems && ok, notChecked: problems && NOT_CHECKED, clusters }),
  );
  return ok;
}

function summaryOf(
  { id, record, isEnd, backups, segments, groups, verdict, end, fork }: Listing,
  problems: Problems | undefined,
) {
  const isIntact = ({ name }: Backup | Segment): boolean => problems?.get(name) === undefined;
  const shards = backups[0]?.version === SHARDS;
  const periods = shards ? [] : periodsOf(backups.filter(isIntact), segments.filter(isIntact));
  const starts = [(backups.at(-1) as Backup).index, ...periods.map(({ to }) => to.index + 1)];
  const gaps = starts.map((from, i) => ({ from, to: (periods[i]?.from.index ?? end.index + 1) - 1 }));
  const isPending = (from: number, backup: Point | undefined): boolean =>
    Date.now() - (backup?.date ?? 0) < UPLOAD_GRACE && segments.every(({ index }) => index < from);
  const shown = ({ index, date }: Point) => ({ index, date: dateText(date) });
  return {
    id,
    name: record?.name,
    app: record?.app,
    parent: record?.parent?.history,
    isEnd,
    shards,
    periods: periods.flatMap(({ from, to }) => {
      // Behind a fork, only its branches can be restored.
      const last = fork === undefined || to.index < fork.index ? to : fork.common;
      return last === undefined || last.index < from.index ? [] : { from: shown(from), to: shown(last) };
    }),
    fork: fork && {
      index: fork.index,
      common: fork.common && shown(fork.common),
      branches: fork.branches.map((branch) => ({ name: branch.name, end: shown(branch.end) })),
      text: `this history ${forkText(fork)}`,
    },
    gaps: shards ? [] : gaps.filter(({ from, to }, i) => from <= to && !isPending(from, periods[i]?.from)),
    backups: backups
      .filter(isIntact)
      .map(({ name, index, date, size }) => ({
        name,
        date: dateText(date),
        ...(!shards && { index, bytes: size || undefined }),
      }))
      .reverse(),
    groups: groups.length === 0 ? undefined : groups,
    restoredGroups: verdict,
    damaged: problems && [...backups, ...segments, { name: id }].flatMap(({ name }) => problems.get(name) ?? []),
  };
}

function headingOf(history: History): string {
  const { record, backups, children, isEnd } = history;
  const shards = backups[0]?.version === SHARDS ? ' has shards, so only its backups can be restored' : '';
  return [
    `cluster ${historyText(history)}${shards}`,
    ...(record?.parent === undefined ? [] : [`continues ${printable(record.parent.history)}`]),
    ...children.map((child) => `${isEnd ? 'has the copy' : 'is continued by'} ${historyText(child)}`),
  ].join('\n');
}

function summaryText({
  shards,
  periods,
  gaps,
  fork,
  backups,
  groups = [],
  restoredGroups,
  damaged = [],
}: ReturnType<typeof summaryOf>): string {
  const backupRows = backups.map(({ date, index, bytes }) => (shards ? [date] : [date, `${index}`, `${bytes ?? '-'}`]));
  return [
    ...periods.map(({ from, to }) => `can restore entry ${from.index} of ${from.date} to ${to.index} of ${to.date}`),
    ...gaps.map(({ from, to }) => `gap: the entries ${from} to ${to} cannot be restored`),
    ...(fork === undefined ? [] : [`fork: ${fork.text}`]),
    ...groupLines(groups, restoredGroups),
    ...damaged.map(printable),
    backups.length === 0
      ? 'no backup is intact'
      : table([shards ? ['BACKUP'] : ['BACKUP', 'ENTRY', 'BYTES'], ...backupRows]),
  ].join('\n');
}
