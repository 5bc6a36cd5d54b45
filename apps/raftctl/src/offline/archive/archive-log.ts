import { dependsOnState, EntryOutcomes } from '@lolraft/app/internal';
import { EXIT } from '@lolraft/cli';
import { printableJson } from '@lolraft/cli/internal';
import { openBucket } from '@lolraft/cli/backup/internal';
import {
  type Backup,
  hasFork,
  type History,
  listBackups,
  listHistories,
  openArchive,
  overlapping,
  parseBranch,
  readBranch,
  readLog,
  DatedBatch,
  historyText,
  type Segment,
  SHARDS,
  segmentsAfter,
} from '@lolraft/node/internal';
import { type Archive, EntryKind, InvalidArgumentError } from '@lolraft/raft-core';
import { parseDate } from '@lolraft/transport-kit/internal';
import type { Call } from '../../command.js';
import { describeCommand } from './describe-command.js';

/** Milliseconds of log after `--until` that are read too, because only a later entry shows that one is stale. */
const LOOKAHEAD = 60_000;
/** Only the last entry of a migration is listed. */
const STAGING_TYPES = new Set(['beginMigration', 'fragment']);

export interface LogFlags {
  readonly cluster?: string;
  readonly since?: string;
  readonly until?: string;
  readonly grep?: string;
}

/** Prints the commands of each cluster, the oldest first. It holds only a few segments at a time. */
export async function archiveLog(call: Call<LogFlags>, location: string): Promise<number> {
  const { terminal, json, options } = call;
  const since = options.since === undefined ? -Infinity : parseDate(options.since, '--since');
  const until = options.until === undefined ? Infinity : parseDate(options.until, '--until');
  if (since > until) throw new InvalidArgumentError('--since must not be later than --until');
  using opened = await openArchive(location, openBucket);
  const histories = await listHistories(opened.archive, options.cluster);
  if (histories.every(({ backups }) => backups[0]?.version === SHARDS))
    throw new InvalidArgumentError('shards have no common log, only backups: see "raftctl archive ls"');
  let code: number = EXIT.ok;
  for (const history of histories) {
    if (histories.length > 1 && !json) terminal.print(`cluster ${historyText(history)}`);
    code = Math.max(code, await printLog(call, opened.archive, history, { since, until }));
  }
  return code;
}

async function printLog(
  { terminal, json, options }: Call<LogFlags>,
  archive: Archive,
  { id, backups }: History,
  { since, until }: Readonly<Record<'since' | 'until', number>>,
): Promise<number> {
  const listed = { backups, segments: await segmentsAfter(archive, id, 0) };
  const branch = parseBranch(options.cluster);
  const { segments } = branch === undefined ? listed : await readBranch(archive, listed, branch);
  if (branch === undefined && (await hasFork(archive, { backups: [], segments: overlapping(segments) }))) {
    terminal.note(`raftctl: ${id} has different logs: give --cluster a branch that "raftctl archive verify" lists`);
    return EXIT.failed;
  }
  const start = segments.findIndex(({ date }) => date >= since);
  if (start < 0) return EXIT.ok;
  const skipped = segments.slice(0, start).reduce((max, { index }) => Math.max(max, index), 0);
  const after = Math.max(
    skipped,
    Math.min((segments[0]?.first ?? 0) - 1, branch === undefined ? (backups.at(-1) as Backup).index : Infinity),
  );
  let code: number = EXIT.ok;
  let outcomes: EntryOutcomes | undefined;
  for await (const read of readLog(archive, segments, { after })) {
    if (!(read instanceof DatedBatch)) {
      if (read.damage === undefined && (await hasExpired(archive, id, read.to))) {
        terminal.note(`raftctl: the entries ${read.from} to ${read.to} have expired: the oldest backup includes them`);
        continue;
      }
      const cause = read.damage === undefined ? '' : `: ${read.damage}`;
      terminal.note(`raftctl: warning: the entries ${read.from} to ${read.to} are missing${cause}`);
      code = EXIT.failed;
      continue;
    }
    const { batch } = read;
    for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
      if (batch.kind(index) !== EntryKind.Command) continue;
      const payload = batch.payload(index);
      if (outcomes === undefined && dependsOnState(payload))
        outcomes = await readOutcomes(archive, segments, index, until);
      const { text, fields } = describeCommand(payload, read.dateOf(index), outcomes?.of(index));
      const date = Date.parse(fields.date);
      // A restore to this date ends here too.
      if (date > until) return code;
      if (STAGING_TYPES.has(fields.operation?.type ?? '')) continue;
      if (date < since || !text.includes(options.grep ?? '')) continue;
      terminal.print(json ? printableJson({ cluster: id, index, ...fields }) : `${index}  ${fields.date}  ${text}`);
      await terminal.drained();
    }
  }
  return code;
}

/** Whether the oldest backup includes an entry. It lists backups anew: the leader prunes up to it during a read too. */
async function hasExpired(archive: Archive, history: string, index: number): Promise<boolean> {
  return index <= ((await listBackups(archive, history)).at(-1)?.index ?? 0);
}

/** Reads the outcomes of entries in a second pass, which only a log of changes needs. The caller reports gaps. */
async function readOutcomes(
  archive: Archive,
  segments: readonly Segment[],
  from: number,
  until: number,
): Promise<EntryOutcomes> {
  const outcomes = new EntryOutcomes();
  for await (const read of readLog(archive, segments, { after: from - 1 })) {
    if (!(read instanceof DatedBatch)) continue;
    const { batch } = read;
    for (let index = batch.firstIndex; index <= batch.lastIndex; index++)
      if (batch.kind(index) === EntryKind.Command) outcomes.add(index, batch.payload(index));
    if (read.dateOf(batch.lastIndex) > until + LOOKAHEAD) break;
  }
  return outcomes;
}
