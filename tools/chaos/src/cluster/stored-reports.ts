import { cp, lstat } from 'node:fs/promises';
import { existingFormat } from '@lolraft/data-directory';
import { EntryKind, RaftError } from '@lolraft/raft-core';
import { decodeCheck, ENTRY_HEADER_BYTES } from '@lolraft/raft-core/internal';
import { makeDataFolder } from '@lolraft/tool-process-kit';

/** A report of the comparison of replicas. */
export interface StoredReport {
  readonly group: string;
  readonly index: number;
  readonly mark: number;
  /** Whether a majority of the voters had the same results or the same state. */
  readonly hasMajority: boolean;
  /** The support for its digest of the state; undefined if it has none. */
  readonly state: string | undefined;
}

/**
 * The reports in the log of a data directory. It reads a copy, so the node may run, and the next start of a killed
 * node finds its files untouched. If the copy is incomplete, reports are missing from the result.
 */
export async function storedReports(directory: string): Promise<StoredReport[]> {
  const copy = makeDataFolder(undefined, 'chaos-log');
  const reports: StoredReport[] = [];
  try {
    await cp(directory, copy.path, { recursive: true, filter: async (file) => !(await lstat(file)).isSocket() });
    await using inspection = await (await existingFormat(copy.path)).inspect(copy.path);
    for (const { group } of inspection.groups)
      for await (const { index, header, bytes, problem } of inspection.entries(group)) {
        if (problem !== undefined || header?.kind !== EntryKind.Noop) continue;
        const check = decodeCheck(bytes.subarray(ENTRY_HEADER_BYTES));
        if (check?.type !== 'report') continue;
        const hasMajority = check.digests.some(({ support }) => support === 'majority');
        const state = check.digests.find(({ kind }) => kind === 'state')?.support;
        reports.push({ group, index, mark: check.mark, hasMajority, state });
      }
  } catch (error) {
    const isFileGone = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    if (!isFileGone && !(error instanceof RaftError)) throw error;
  } finally {
    copy.remove();
  }
  return reports;
}
