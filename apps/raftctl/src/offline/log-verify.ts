import { withAdvice } from '@lolraft/raft-client/internal';
import { EXIT } from '@lolraft/cli';
import { table } from '@lolraft/cli/internal';
import { existingFormat } from '@lolraft/data-directory';
import {
  crc32c,
  DamagedDirectoryError,
  type DirectoryFormat,
  EntryKind,
  type InspectedGroup,
  RaftError,
  type SnapshotStore,
  type StoreInspection,
} from '@lolraft/raft-core';
import {
  decodeStoreNotes,
  openSnapshotBytes,
  parseStoredMemberName,
  damageAdvice,
  decodeConfiguration,
  tagged,
} from '@lolraft/raft-core/internal';
import type { Call } from '../command.js';
import { findFileProblems, readCheckpointHeader } from './checkpoint-files.js';
import { payloadOf, selectGroups } from './log-dump.js';
import { groupText, type ShownGroup, shownGroup } from './replicas.js';
import { snapshotFolder } from './snapshot-folder.js';

export interface VerifyFlags {
  readonly snapshots?: string;
}

/** The result of verifying one group. */
interface VerifiedGroup extends ShownGroup {
  readonly term: number | undefined;
  readonly votedFor: string | undefined;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly snapshotIndex: number | undefined;
  readonly problems: readonly string[];
}

/** Checks a stopped node's data directory for damage. */
export async function logVerify(call: Call<VerifyFlags>, directory: string): Promise<number> {
  const groups: VerifiedGroup[] = [];
  let problems: string[];
  let owner: { readonly directory: string; readonly store: string; readonly cluster?: string; readonly node?: string };
  const format = await existingFormat(directory);
  {
    await using inspector = await format.inspect(directory);
    const { store, identity } = inspector;
    owner = { directory: inspector.path, store, ...identity };
    problems = [...inspector.problems];
    const snapshots = await snapshotFolder(inspector.path, call.options.snapshots);
    for (const group of selectGroups(inspector.groups, call.namedGroup))
      groups.push(await verifyGroup(inspector, group, snapshots));
    await snapshots?.close();
  }
  problems.push(...groups.flatMap((each) => each.problems.map((problem) => `group ${each.group}: ${problem}`)));
  // Finally, load the directory as a starting node would.
  if (problems.length === 0) problems = await startProblems(format, directory);
  call.show(
    () => [
      table([
        ['GROUP', 'FIRST', 'LAST', 'LAST TERM', 'SNAPSHOT', 'TERM', 'VOTED FOR'],
        ...groups.map((each) => [
          groupText(each),
          String(each.firstIndex),
          String(each.lastIndex),
          String(each.lastTerm),
          each.snapshotIndex === undefined ? '-' : String(each.snapshotIndex),
          each.term === undefined ? '-' : String(each.term),
          each.votedFor ?? '-',
        ]),
      ]),
      ...(problems.length === 0
        ? ['all of it is sound']
        : [...problems.map((problem) => `wrong: ${problem}`), damageAdvice(owner.node)].map(withAdvice)),
    ],
    () => ({ ...owner, sound: problems.length === 0, groups, problems }),
  );
  return problems.length === 0 ? EXIT.ok : EXIT.failed;
}

async function verifyGroup(
  inspector: StoreInspection,
  { group, hardState, snapshot, firstIndex }: InspectedGroup,
  snapshots: SnapshotStore | undefined,
): Promise<VerifiedGroup> {
  const problems: string[] = [];
  let last = { index: snapshot?.index ?? 0, term: snapshot?.term ?? 0 };
  if (snapshot === undefined) problems.push('its record is lost, so the start of its log is unknown');
  else {
    for await (const entry of inspector.entries(group)) {
      const { index, header, problem } = entry;
      if (problem !== undefined) problems.push(`${index}: ${problem}`);
      if (problem !== undefined || header === undefined) continue;
      last = { index, term: header.term };
      if (index === snapshot.index && header.term !== snapshot.term)
        problems.push(`${index}: it is of term ${header.term}, and the snapshot there of term ${snapshot.term}`);
      if (header.kind === EntryKind.Configuration) {
        const decodeError = errorMessageOf(() => decodeConfiguration(payloadOf(entry)));
        if (decodeError !== undefined) problems.push(`${index}: ${decodeError}`);
      }
    }
    problems.push(...(await resourceProblems(inspector.path, snapshot, snapshots)));
  }
  if (hardState !== undefined && last.term > hardState.term)
    problems.push(`the log reaches term ${last.term}, and the hard state is of term ${hardState.term}`);
  return {
    ...shownGroup(group),
    term: hardState?.term,
    votedFor: hardState?.votedFor && parseStoredMemberName(hardState.votedFor),
    firstIndex,
    lastIndex: last.index,
    lastTerm: last.term,
    snapshotIndex: snapshot?.index,
    problems,
  };
}

/** Verifies the snapshot's size and checksum, and a checkpoint's files. Skipped if the snapshot folder is unknown. */
async function resourceProblems(
  directory: string,
  record: NonNullable<InspectedGroup['snapshot']>,
  snapshots: SnapshotStore | undefined,
): Promise<string[]> {
  const snapshot = tagged(record);
  if (snapshot === undefined || snapshots === undefined) return [];
  try {
    let [size, checksum] = [0, 0];
    for await (const piece of openSnapshotBytes(snapshots, snapshot.tag)) {
      checksum = crc32c(piece, 0, piece.length, checksum);
      size += piece.length;
    }
    return size === snapshot.size && checksum === snapshot.checksum
      ? (findFileProblems(directory, await readCheckpointHeader(record, snapshots)) ?? [])
      : [`the snapshot at ${snapshot.index} is not the one that was recorded`];
  } catch (error) {
    if (error instanceof RaftError) return [`the snapshot at ${snapshot.index} cannot be read: ${error.message}`];
    throw error;
  }
}

async function startProblems(format: DirectoryFormat, directory: string): Promise<string[]> {
  try {
    const storage = await format.open(directory, { create: false, reserveBytes: 0 });
    try {
      decodeStoreNotes((await storage.load()).notes);
    } finally {
      await storage.close();
    }
    return [];
  } catch (error) {
    if (error instanceof RaftError) return [error instanceof DamagedDirectoryError ? error.what : error.message];
    throw error;
  }
}

function errorMessageOf(attempt: () => unknown): string | undefined {
  try {
    attempt();
    return undefined;
  } catch (error) {
    if (error instanceof RaftError) return error.message;
    throw error;
  }
}
