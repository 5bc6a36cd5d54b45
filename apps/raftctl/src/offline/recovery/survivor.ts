import {
  type Configuration,
  CorruptionError,
  DamagedDirectoryError,
  type DirectoryFormat,
  EntryBatch,
  EntryKind,
  type GroupId,
  type InspectedGroup,
  InvalidArgumentError,
  type SnapshotRecord,
  type StoreIdentity,
  type StoreInspection,
} from '@lolraft/raft-core';
import { decodeConfiguration } from '@lolraft/raft-core/internal';

const PAGE_BYTES = 1024 * 1024;

/** Entries that a survivor should have, but that cannot be recovered. */
export interface MissingEntries {
  readonly group: GroupId;
  readonly from: number;
  readonly to: number;
  /** A readable reason. */
  readonly why: string;
}

/** A survivor's data of one group: a snapshot record, and the intact entries after it. */
export interface SurvivingGroup {
  readonly group: GroupId;
  readonly snapshot: SnapshotRecord;
  /** The highest term that the survivor is known to have seen. */
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The newest configuration of its log, committed or not. */
  readonly configuration: Configuration;
}

/** The data directory of a stopped member, opened for recovery. */
export interface Survivor {
  readonly identity: StoreIdentity;
  readonly groups: readonly SurvivingGroup[];
  readonly missing: readonly MissingEntries[];
  /** Descriptions of other damage. */
  readonly problems: readonly string[];
  /** The entries after the snapshot, up to `lastIndex`. */
  entries(group: SurvivingGroup): AsyncIterable<EntryBatch>;
  close(): Promise<void>;
}

type Pages = AsyncIterable<EntryBatch>;

/**
 * Opens an undamaged data directory.
 * @throws {CorruptionError} with recovery advice, if it is damaged.
 * @throws the errors of its storage's `open`.
 */
export async function openSurvivor(format: DirectoryFormat, directory: string): Promise<Survivor> {
  const storage = await format.open(directory, { create: false, reserveBytes: 0 }).catch((error: unknown) => {
    if (!(error instanceof DamagedDirectoryError)) throw error;
    throw new CorruptionError(
      `${error.what}. Do not remove any directory. If another member has an undamaged one, recover from that. ` +
        'If this is the best one, add --damaged to the command: it takes everything up to the last ' +
        'sound entry, and says what is missing',
      error,
    );
  });
  try {
    const { identity, groups } = await storage.load();
    const entries = async function* ({ group, snapshot, lastIndex }: Omit<SurvivingGroup, 'configuration'>): Pages {
      for (let next = snapshot.index + 1; next <= lastIndex; ) {
        const batch = await storage.read(group, next, lastIndex, PAGE_BYTES);
        yield batch;
        next = batch.lastIndex + 1;
      }
    };
    const found = groups.map(({ group, snapshot, hardState: { term }, lastIndex }) => {
      const stored = { group, snapshot, term, lastIndex, lastTerm: 0 };
      return scanLog(stored, entries(stored));
    });
    return {
      identity: requireIdentity(identity, groups, directory),
      groups: await Promise.all(found),
      missing: [],
      problems: [],
      entries,
      close: () => storage.close(),
    };
  } catch (error) {
    await storage.close();
    throw error;
  }
}

/**
 * Opens a damaged data directory. Each group's log ends before its first damaged entry.
 * @param scratchPath A path for a temporary copy, which `close` removes.
 * @throws {CorruptionError} if the start of a log is unknown.
 */
export async function openDamagedSurvivor(
  format: DirectoryFormat,
  directory: string,
  scratchPath: string,
): Promise<Survivor> {
  const inspection = await format.inspect(directory, scratchPath);
  try {
    const entries = ({ group, snapshot }: Pick<SurvivingGroup, 'group' | 'snapshot'>): Pages =>
      intactEntries(inspection, group, snapshot.index + 1);
    const groups: SurvivingGroup[] = [];
    const missing: MissingEntries[] = [];
    for (const found of inspection.groups) {
      const { group, snapshot, hardState } = found;
      if (snapshot === undefined)
        throw new CorruptionError(
          `the record of group ${group} is lost, which says where its log begins: recover from another member`,
        );
      const surviving = await scanLog(
        { group, snapshot, term: hardState?.term ?? 0, lastIndex: snapshot.index, lastTerm: snapshot.term },
        entries({ group, snapshot }),
      );
      groups.push(surviving);
      const lost = await missingFrom(inspection, found, surviving.lastIndex + 1);
      if (lost !== undefined) missing.push(lost);
    }
    return {
      identity: requireIdentity(inspection.identity, inspection.groups, directory),
      groups,
      missing,
      problems: inspection.problems,
      entries,
      close: () => inspection.close(),
    };
  } catch (error) {
    await inspection.close();
    throw error;
  }
}

function requireIdentity(
  identity: StoreIdentity | undefined,
  groups: readonly unknown[],
  directory: string,
): StoreIdentity {
  if (identity === undefined || groups.length === 0)
    throw new InvalidArgumentError(`${directory} was never part of a cluster: there is nothing to recover`);
  return identity;
}

/** Scans the log for its last entry and its newest configuration. */
async function scanLog(found: Omit<SurvivingGroup, 'configuration'>, pages: Pages): Promise<SurvivingGroup> {
  let { configuration, index: lastIndex, term: lastTerm } = found.snapshot;
  for await (const batch of pages) {
    ({ lastIndex } = batch);
    lastTerm = batch.term(lastIndex);
    for (let index = batch.firstIndex; index <= lastIndex; index++)
      if (batch.kind(index) === EntryKind.Configuration) configuration = decodeConfiguration(batch.payload(index));
  }
  // If the hard state is lost, the last entry's term is a lower bound.
  return { ...found, lastIndex, lastTerm, configuration, term: Math.max(found.term, lastTerm) };
}

/** The entries from `from` up to the first damaged one. */
async function* intactEntries(inspection: StoreInspection, group: GroupId, from: number): Pages {
  let page: EntryBatch[] = [];
  let bytes = 0;
  for await (const entry of inspection.entries(group, from)) {
    if (entry.problem !== undefined) break;
    page.push(EntryBatch.decode(entry.index, new Uint8Array(entry.bytes)));
    bytes += entry.bytes.length;
    if (bytes < PAGE_BYTES) continue;
    yield EntryBatch.concat(page);
    page = [];
    bytes = 0;
  }
  if (page.length > 0) yield EntryBatch.concat(page);
}

/** The entries that are lost because entry `from` is damaged. Undefined if there is no damage. */
async function missingFrom(
  inspection: StoreInspection,
  { group, reach }: InspectedGroup,
  from: number,
): Promise<MissingEntries | undefined> {
  let why: string | undefined;
  let to = Math.max(reach, from);
  let intact = 0;
  for await (const { index, problem } of inspection.entries(group, from)) {
    why ??= problem;
    to = Math.max(to, index);
    if (problem === undefined) intact++;
  }
  if (why === undefined) return undefined;
  const suffix = intact === 0 ? '' : `; ${intact} after it are intact, but unusable without it`;
  return { group, from, to, why: `${from}: ${why}${suffix}` };
}
