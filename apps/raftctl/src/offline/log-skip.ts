import { open } from 'node:fs/promises';
import path from 'node:path';
import { EXIT, LocalFileError, wholeNumber } from '@lolraft/cli-kit';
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
import type { Call } from '../command.js';
import { kindName } from './kinds.js';
import { payloadOf } from './log-dump.js';

export interface SkipFlags {
  readonly backup?: string;
  readonly yes?: true;
}

const WARNING = [
  'A skipped command is lost, even if a client was told that it is committed.',
  'Do the same, with the same index, on EVERY member before you start the first of them again. A member that applies the',
  'command while another one skips it has another state from then on: see docs/comparison.md.',
];

const NOTHING = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) };

/**
 * Makes a command that the app cannot apply an entry that does nothing, and each copy of it behind: as no leader could answer it, its
 * client has sent it to the next one, and with the first gone, the second would be applied.
 * The reports of the comparison after it do nothing either: their digests include the command, so a replay would differ.
 */
export async function logSkip(call: Call<SkipFlags>, directory: string, indexText: string): Promise<number> {
  const { terminal, options } = call;
  const index = wholeNumber(indexText, 'the index');
  const group = groupId(call.namedGroup ?? DEFAULT_GROUP);
  for (const line of WARNING) terminal.note(`raftctl: ${line}`);
  if (options.yes !== true && !(await call.confirm(`skip entry ${index} of group ${group}? [y/N] `, '--yes'))) {
    terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  const backup = options.backup ?? path.join(directory, `skipped-${group}-${index}.entry`);
  let skipped: Entry | undefined;
  const format = await existingFormat(directory);
  await format.replaceEntry(directory, group, index, async (entry) => {
    if (entry.kind !== EntryKind.Command)
      throw new InvalidArgumentError(`entry ${index} is a ${kindName(entry.kind)}: only a command can be skipped`);
    await writeBackup(backup, entry);
    skipped = entry;
    return NOTHING;
  });
  const { copies, reports } =
    skipped === undefined ? { copies: [], reports: [] } : await dependentsOf(format, directory, group, skipped);
  for (const each of [...copies, ...reports]) await format.replaceEntry(directory, group, each, () => NOTHING);
  const size = skipped?.payload.length ?? 0;
  call.show(
    () => [
      `entry ${index} of group ${group} does nothing now; what it was, a command of ${size} bytes, is in ${backup}`,
      ...(copies.length > 0 ? [`nor do its copies, which its client had sent again: ${copies.join(', ')}`] : []),
    ],
    () => ({ group, index, term: skipped?.term, bytes: size, backup, copies }),
  );
  return EXIT.ok;
}

/** The indexes of the later copies of a command in its session, and of the later reports of the comparison. */
async function dependentsOf(
  format: DirectoryFormat,
  directory: string,
  group: GroupId,
  { index, session, sequence, payload }: Entry,
): Promise<{ copies: number[]; reports: number[] }> {
  const copies: number[] = [];
  const reports: number[] = [];
  await using inspector = await format.inspect(directory);
  for await (const entry of inspector.entries(group, index + 1)) {
    const { header, problem } = entry;
    if (problem !== undefined) continue;
    if (header?.kind === EntryKind.Noop && decodeCheck(payloadOf(entry))?.type === 'report') reports.push(entry.index);
    const isCopy = header?.kind === EntryKind.Command && header.session === session && header.sequence === sequence;
    if (session !== 0 && isCopy && Buffer.compare(payloadOf(entry), payload) === 0) copies.push(entry.index);
  }
  return { copies, reports };
}

/** The entry as it was stored. @throws {LocalFileError} where the file is there already, or cannot be written. */
async function writeBackup(file: string, { index, term, time, ...proposal }: Entry): Promise<void> {
  try {
    const handle = await open(file, 'wx');
    try {
      await handle.writeFile(EntryBatch.pack(index, term, time, [proposal]).bytes);
      await handle.sync();
    } finally {
      await handle.close();
    }
  } catch (error) {
    throw new LocalFileError(`the backup ${file} cannot be written, so nothing was changed`, error);
  }
}
