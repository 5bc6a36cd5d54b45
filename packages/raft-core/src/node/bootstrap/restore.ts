import { TimeSlicer } from '../../internal/time-slicer.js';
import { crc32c } from '../../model/crc32c.js';
import type { Configuration } from '../../model/configuration.js';
import { InvalidArgumentError } from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { SnapshotRecord } from '../../model/state.js';
import type { Clock } from '../../ports/clock.js';
import { drawNonce } from '../../ports/snapshot-names.js';
import type { SnapshotOwner, SnapshotStore } from '../../ports/snapshots.js';
import type { StoredState } from '../../ports/storage.js';
import { OUTCOMES_SINCE } from '../feed/stored-outcomes.js';
import {
  encodeResource,
  encodeSummedResource,
  openResource,
  type ResourceHeader,
  type ResourceOptions,
  scanResource,
  versionOfResource,
} from '../snapshots/format/resource.js';
import { warnOfUnknownOptions } from '../../model/unknown-options.js';
import { storePieces } from '../snapshots/stored.js';

/** Opens the bytes of a snapshot from `RaftGroup.readSnapshot`. Called once for each pass over them. */
export type RestoreSource = () => AsyncIterable<Uint8Array>;

/**
 * Gap between the last index of a backup and the first of the restored cluster. It is larger than what the old cluster
 * can have committed since: at 10,000 commands a second, it lasts for three years and a half.
 */
export const RESTORE_GAP = 2 ** 40;

/** Whether the cluster of this storage began with a backup. No other cluster gets that far in its log. */
export function wasRestored({ groups }: StoredState): boolean {
  return groups.some(({ snapshot }) => snapshot.index >= RESTORE_GAP);
}

/**
 * How a restored cluster differs from its snapshot. It must be the same on all initial members, or they bootstrap
 * different clusters.
 */
export interface RestoreChange {
  /** Maps the snapshot's index to the index at which the new log starts, which must not be lower. */
  readonly index?: (taken: number) => number;
  /** Maps the snapshot's term to the new cluster's first term, which must not be lower. */
  readonly term?: (taken: number) => number;
  /** Transforms the app's state. */
  readonly state?: (taken: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;
}

/**
 * Rewrites a snapshot for `GroupOptions.restore`.
 *
 * The new cluster lacks the entries committed after the snapshot, and would reuse their indexes. If other systems
 * remember indexes (fencing tokens, session ids), the new log must start above any index that the old cluster may have
 * reached.
 * @throws {CorruptionError | UnknownEntryError} from the iteration, as `openResource`.
 * @throws {InvalidArgumentError} from the iteration, if the index or term is below the snapshot's or not an integer.
 */
export async function* changeSnapshot(
  source: AsyncIterable<Uint8Array>,
  { index: indexOf, term: termOf, state: stateOf }: RestoreChange,
): AsyncGenerator<Uint8Array, void, undefined> {
  // The caller's function may keep the pieces of the state.
  const { header, sessions, state, close } = await (stateOf === undefined ? scanResource : openResource)(source);
  try {
    const index = indexOf === undefined ? header.index : indexOf(header.index);
    if (!Number.isSafeInteger(index) || index < header.index)
      throw new InvalidArgumentError(`a snapshot of index ${header.index} cannot be restored at index ${index}`);
    const term = termOf === undefined ? header.term : termOf(header.term);
    if (!Number.isSafeInteger(term) || term < header.term)
      throw new InvalidArgumentError(`a snapshot of term ${header.term} cannot be restored at term ${term}`);
    // The digest of results and the outcomes belong to the log of the old cluster.
    yield* encodeResource(
      { ...header, index, term, results: undefined, outcomes: undefined },
      sessions,
      stateOf === undefined ? state : stateOf(state),
    );
  } finally {
    await close();
  }
}

/**
 * A digest of the snapshots that a cluster bootstraps from, so that initial members with different snapshots, or none,
 * do not form one cluster. Reads them completely, which detects damage before the bootstrap.
 * @throws {CorruptionError | UnknownEntryError}
 */
export async function restoreDigest(clock: Clock, sources: ReadonlyMap<GroupId, RestoreSource>): Promise<string> {
  const parts: string[] = [];
  for (const [group, source] of [...sources].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const slicer = new TimeSlicer(clock);
    const { header, sessions, state } = await scanResource(source());
    // An empty session table leaves the checksum at 0, as in builds from before sessions existed.
    let checksum = sessions.reduce((crc, piece) => crc32c(piece, 0, piece.length, crc), 0);
    let size = 0;
    for await (const piece of state) {
      checksum = crc32c(piece, 0, piece.length, checksum);
      size += piece.length;
      await slicer.yieldIfDue();
    }
    parts.push(`${group} ${header.index} ${header.term} ${size} ${checksum}`);
  }
  return parts.join('\n');
}

/**
 * Copies a snapshot into the local store as the base of a new group.
 * @param initial The group's initial configuration, which may depend on the snapshot.
 */
export async function importSnapshot(
  store: SnapshotStore,
  clock: Clock,
  owner: SnapshotOwner,
  initial: Configuration | ((header: ResourceHeader) => Configuration),
  source: RestoreSource,
  options: ResourceOptions = {},
): Promise<SnapshotRecord> {
  warnOfUnknownOptions('importSnapshot', options, { allowsCheckpoint: true });
  const { header, sessions, state, close } = await scanResource(source(), options);
  try {
    const { index, term, time, checkpoint } = header;
    const { cluster, group } = owner;
    const configuration = typeof initial === 'function' ? initial(header) : initial;
    const outcomes = configuration.clusterVersion >= OUTCOMES_SINCE ? header.outcomes : undefined;
    const newHeader = { cluster, group, index, term, time, configuration, configurationIndex: 0, checkpoint, outcomes };
    const nonce = drawNonce(() => clock.random(), checkpoint === undefined ? 'plain' : 'checkpoint');
    const writer = await store.create(owner, { index, term, nonce });
    const saved = await storePieces(writer, clock, encodeSummedResource(newHeader, sessions, state));
    return { ...saved, index, term, time, configuration, configurationIndex: 0, version: versionOfResource(header) };
  } finally {
    // The store may fail before the state is iterated, which would leave the source open.
    await close();
  }
}

/** Begins a message about the option `restore`. A client that sends the backup gets the message without it. */
export const RESTORE_LABEL = 'restore: ';
