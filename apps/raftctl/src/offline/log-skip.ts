import { open, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { dependsOnState, Incidents } from '@lolraft/app/internal';
import { EXIT, LocalFileError } from '@lolraft/cli';
import { wholeNumber } from '@lolraft/cli/internal';
import { existingFormat } from '@lolraft/data-directory';
import {
  DEFAULT_GROUP,
  type DirectoryFormat,
  type Entry,
  EntryBatch,
  EntryKind,
  type GroupId,
  groupId,
  InvalidArgumentError,
} from '@lolraft/raft-core';
import { decodeCheck } from '@lolraft/raft-core/internal';
import { syncDirectory } from '@lolraft/storage-kit';
import { syncHandle } from '@lolraft/storage-kit/internal';
import type { Call } from '../command.js';
import { kindName } from './kinds.js';
import { commandIn, payloadOf } from './log-dump.js';
import { shownGroup } from './replicas.js';
import { asFailedTimer } from './timer-entry.js';
import { STATE_FOLDER } from './checkpoint-files.js';

export interface SkipFlags {
  readonly backup?: string;
  readonly checksum?: string;
  readonly unchecked?: true;
  readonly yes?: true;
}

const WARNING = [
  'A skipped command is lost, even if a client was told that it is committed.',
  'Later commands can then get other results, so their acknowledged writes can be lost too.',
  'Do the same, with the same index, on EVERY member before you start the first of them again. ' +
    'A member that applies the',
  'command while another one skips it has another state from then on: see docs/comparison.md.',
];

const NOOP = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) };

/**
 * Turns a command that the app cannot apply into a no-op. It also clears the later copies of the command, because the
 * first of them would be applied instead, and the later reports of the comparison, because their digests include it.
 *
 * A storage replaces one entry at a time. The reports go first and the command goes last, so after an interruption
 * the log still replays as before, and the same call finishes the work.
 */
export async function logSkip(call: Call<SkipFlags>, directory: string, indexText: string): Promise<number> {
  const { terminal, options } = call;
  const index = wholeNumber(indexText, 'the index');
  const group = groupId(call.namedGroup ?? DEFAULT_GROUP);
  const checksum = options.checksum === undefined ? undefined : parseChecksum(options.checksum);
  const incidents = new Incidents(path.join(directory, STATE_FOLDER, DEFAULT_GROUP), (line) =>
    terminal.note(`raftctl: ${line}`),
  );
  checkRecord(incidents, group, index, options);
  for (const line of WARNING) terminal.note(`raftctl: ${line}`);
  if (options.yes !== true && !(await call.confirm(`skip entry ${index} of group ${group}? [y/N] `, '--yes'))) {
    terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  const backup = options.backup ?? path.join(directory, `skipped-${group}-${index}.entry`);
  let skipped: Entry | undefined;
  const format = await existingFormat(directory);
  const stored = await storedNameOf(format, directory, group);
  await refuseIfChangesFollow(format, directory, stored, index);
  // This call changes no entry: the storage checks that the index is replaceable before any report is cleared.
  await format.replaceEntry(directory, stored, index, async (entry) => {
    if (entry.kind !== EntryKind.Command)
      throw new InvalidArgumentError(
        `entry ${index} is a ${kindName(entry.kind)}: only a command can be skipped, and it then becomes a no-op`,
      );
    const packed = EntryBatch.pack(index, entry.term, entry.time, [entry]);
    if (checksum !== undefined && packed.checksum(index) !== checksum) throw otherChecksumError(group, index);
    await writeBackup(backup, packed.bytes);
    skipped = entry;
    return entry;
  });
  const failedTimer = skipped && asFailedTimer(skipped.payload);
  const { copies, reports } =
    skipped === undefined ? { copies: [], reports: [] } : await dependentsOf(format, directory, stored, skipped);
  for (const each of [...reports, ...copies]) await format.replaceEntry(directory, stored, each, () => NOOP);
  await format.replaceEntry(directory, stored, index, (entry) =>
    failedTimer === undefined ? NOOP : { ...entry, payload: failedTimer },
  );
  // The next start would name the skipped entry again. The record of another entry must still guard the next call.
  const last = incidents.read().at(-1);
  if (last?.group === undefined || (last.group === group && last.index === index)) incidents.deleteFile();
  else terminal.note(`raftctl: warning: this node has stopped during ${last.what}, which is not skipped`);
  const size = skipped?.payload.length ?? 0;
  call.show(
    () => [
      `entry ${index} of group ${group} does nothing now; the original, a command of ${size} bytes, is in ${backup}`,
      ...(failedTimer === undefined ? [] : ['it fired a timer, which the app lists as a failure now']),
      ...(copies.length > 0 ? [`nor do its copies, which its client had sent again: ${copies.join(', ')}`] : []),
    ],
    () => ({ group, index, term: skipped?.term, bytes: size, backup, copies }),
  );
  return EXIT.ok;
}

function parseChecksum(text: string): number {
  if (/^[\da-f]{8}$/i.test(text)) return Number.parseInt(text, 16);
  throw new InvalidArgumentError(`the checksum must be 8 hexadecimal digits, not ${JSON.stringify(text)}`);
}

/**
 * Compares the entry with the member's record of the call that has stopped it. A checksum makes the record needless,
 * except that a node also prints the checksum of an earlier command that was only slow.
 */
function checkRecord(incidents: Incidents, group: GroupId, index: number, { checksum, unchecked }: SkipFlags): void {
  const last = incidents.read().at(-1);
  if (last?.group === undefined || last.index === 0) {
    if (checksum !== undefined || unchecked === true) return;
    throw new InvalidArgumentError(
      `this member has no record that entry ${index} of group ${group} has stopped it: add --checksum, which a node ` +
        'has printed with the index. If none has, add --unchecked: a wrong group or index then drops a good write',
    );
  }
  const isOther = last.group !== group || last.index !== index;
  if (checksum === undefined ? isOther : last.group === group && index < last.index)
    throw new InvalidArgumentError(
      `this node has stopped during ${last.what}: skip entry ${last.index} with --group ${last.group}. ` +
        `To skip another one anyway, delete ${String(incidents.file)}`,
    );
}

/** The error for a wrong checksum. It omits the entry's own checksum, so that nobody copies that into the next call. */
function otherChecksumError(group: GroupId, index: number): InvalidArgumentError {
  return new InvalidArgumentError(
    `entry ${index} of group ${group} has another checksum: take the group, index and checksum from one line of a ` +
      "node's log. If another member has accepted exactly these, this one lacks the entry, and needs no change",
  );
}

/** The name under which the directory has its replica of a group; the group's id if it has none. */
async function storedNameOf(format: DirectoryFormat, directory: string, id: GroupId): Promise<GroupId> {
  await using inspector = await format.inspect(directory);
  return inspector.groups.find(({ group }) => shownGroup(group).group === id)?.group ?? id;
}

/** Refuses to skip an entry that changes follow: they would be stale, or meet another state than their leader's. */
async function refuseIfChangesFollow(
  format: DirectoryFormat,
  directory: string,
  group: GroupId,
  index: number,
): Promise<void> {
  await using inspector = await format.inspect(directory);
  // The storage reports an unknown group.
  if (!inspector.groups.some((each) => each.group === group)) return;
  let [count, last] = [0, 0];
  for await (const entry of inspector.entries(group, index + 1)) {
    const command = commandIn(entry);
    if (command !== undefined && dependsOnState(command)) [count, last] = [count + 1, entry.index];
  }
  if (count > 0)
    throw new InvalidArgumentError(
      `entry ${index} cannot be skipped, because later changes depend on it (${count}, up to entry ${last}), and ` +
        'their acknowledged writes would be lost. If another member can apply it, replace the directory of this one. ' +
        `Otherwise restore the archive with --before ${index}: see docs/runbooks/backup-and-restore.md`,
    );
}

/** The indexes of the later copies of a command in its session, and of the later reports of the comparison. */
async function dependentsOf(
  format: DirectoryFormat,
  directory: string,
  group: GroupId,
  { index, session, sequence }: Entry,
): Promise<{ copies: number[]; reports: number[] }> {
  const copies: number[] = [];
  const reports: number[] = [];
  await using inspector = await format.inspect(directory);
  for await (const entry of inspector.entries(group, index + 1)) {
    const { header, problem } = entry;
    if (problem !== undefined) continue;
    if (header?.kind === EntryKind.Noop && decodeCheck(payloadOf(entry))?.type === 'report') reports.push(entry.index);
    // The payloads of copies may differ: a leader adds the date to each attempt of a declared app's command.
    const isCopy = header?.kind === EntryKind.Command && header.session === session && header.sequence === sequence;
    if (session !== 0 && isCopy) copies.push(entry.index);
  }
  return { copies, reports };
}

/** Saves the entry as it was stored. @throws {LocalFileError} if the file has other contents, or cannot be written. */
async function writeBackup(file: string, bytes: Uint8Array): Promise<void> {
  try {
    // An interrupted call leaves the backup, or the start of it.
    const found = await stat(file).catch(() => undefined);
    const existing = found?.isFile() === true && found.size <= bytes.length ? await readFile(file) : undefined;
    const isResumed = existing?.equals(bytes.subarray(0, existing.length)) === true;
    const handle = await open(file, isResumed ? 'r+' : 'wx');
    try {
      await handle.writeFile(bytes);
      await syncHandle(handle);
    } finally {
      await handle.close();
    }
    await syncDirectory(path.dirname(file));
  } catch (error) {
    throw new LocalFileError(`the backup ${file} cannot be written, so nothing was changed`, error);
  }
}
