import { withAppVersion } from '../../model/app-version.js';
import { BLANK_CONFIGURATION, type Configuration } from '../../model/configuration.js';
import { InvalidArgumentError } from '../../model/errors.js';
import { RESTORE_TERM_GAP, withSkipOf } from '../../model/lead-tokens.js';
import { checkReplicaNumber } from '../../model/replica-ids.js';
import { bindsAnother } from '../../model/seat.js';
import type { Clock } from '../../ports/clock.js';
import type { SnapshotOwner, SnapshotStore } from '../../ports/snapshots.js';
import type { GroupWrite, RaftStorage, StoredGroup } from '../../ports/storage.js';
import type { DiskWriter } from '../disk/disk-writer.js';
import { bootstrapConfiguration, initialSnapshotRecord, isBootstrapRecord, type MemberOption } from './bootstrap.js';
import type { CheckedHostOptions } from '../host/checked-options.js';
import type { GroupOptions, NewGroupOptions } from '../host/host-options.js';
import type { ResourceHeader } from '../snapshots/format/resource.js';
import { importSnapshot } from './restore.js';
import { withRevocations } from './restored-revocations.js';

/** A group that is not in the storage yet. */
export interface NewGroup {
  readonly write: GroupWrite;
  /** The stored state after `write`. */
  readonly stored: StoredGroup;
}

/**
 * Builds the first write of a new group. An initial member starts with the initial members, a joining node with none.
 * @param isFixed Whether the host is started with the group. A removal from another one may be the move of a replica.
 */
export async function prepareNewGroup(
  owner: SnapshotOwner,
  initial: Configuration,
  { restore }: GroupOptions,
  { clock, snapshots }: { readonly clock: Clock; readonly snapshots: SnapshotStore | undefined },
  isFixed = false,
): Promise<NewGroup> {
  const { group, node, store } = owner;
  // Start blank if the bootstrap record names a data directory that this node has lost.
  const configuration = bindsAnother(initial, node, store) ? BLANK_CONFIGURATION : initial;
  const restored = (header: ResourceHeader): Configuration =>
    withAppVersion(
      withSkipOf(isFixed ? withRevocations(initial, header) : initial, header.configuration),
      header.configuration.appVersion,
    );
  const snapshot =
    restore === undefined || snapshots === undefined || configuration === BLANK_CONFIGURATION
      ? initialSnapshotRecord(configuration)
      : await importSnapshot(snapshots, clock, owner, restored, restore);
  const { index, term } = snapshot;
  // The first leader detects the restore by this gap in the terms.
  const gap = snapshot.tag === undefined ? 0 : RESTORE_TERM_GAP;
  const hardState = { term: term + gap, votedFor: undefined };
  return {
    write: { group, hardState, snapshot },
    stored: { group, hardState, snapshot, firstIndex: index + 1, lastIndex: index },
  };
}

interface BootstrapWriterOptions {
  readonly clock: Clock;
  readonly storage: Pick<RaftStorage, 'write'>;
}

/** Batches the first writes of groups that are created at the same time. */
export class BootstrapWriter {
  readonly #options: BootstrapWriterOptions;
  readonly #disk: DiskWriter;
  readonly #waiting: GroupWrite[] = [];
  #writing: Promise<void> | undefined;

  constructor(options: BootstrapWriterOptions, disk: DiskWriter) {
    this.#options = options;
    this.#disk = disk;
  }

  /** Resolves when the write is durable. @throws {StorageFullError} in which case nothing was written. */
  write(write: GroupWrite): Promise<void> {
    this.#waiting.push(write);
    this.#writing ??= this.#writeAll();
    return this.#writing;
  }

  async #writeAll(): Promise<void> {
    // Wait for other writes of the same turn.
    await new Promise<void>((resolve) => {
      this.#options.clock.defer(resolve);
    });
    await this.#disk.exclusively(() => {
      this.#writing = undefined;
      return this.#options.storage.write(this.#waiting.splice(0));
    });
  }
}

/**
 * The initial configuration of a group that is created on a running host.
 * @throws {InvalidArgumentError}
 */
export function initialConfigurationOf(
  name: string,
  { initial, members = [], restore }: NewGroupOptions,
  { id, transport }: CheckedHostOptions,
  settings: GroupOptions['settings'],
  clusterVersion: number,
): Configuration {
  if (initial === 'existing') return BLANK_CONFIGURATION;
  const mode: string = initial;
  if (mode !== 'new') throw new InvalidArgumentError(`initial must be 'new' or 'existing', not ${mode}`);
  const configuration = bootstrapConfiguration(members, settings, clusterVersion);
  if (!members.some((member) => member.id === id))
    throw new InvalidArgumentError(
      `${id} is not among the initial members of group ${name}: create it on those, or join it with initial 'existing'`,
    );
  // At cluster bootstrap, members with different snapshots get different cluster ids. A new group has no such check.
  if (restore !== undefined && members.length > 1 && !isBootstrapRecord(members))
    throw new InvalidArgumentError(`restore group ${name} on one host, and add the others as members`);
  checkAddresses(id, members, transport);
  return configuration;
}

/** The number of a new replica. @throws {InvalidArgumentError} */
export function replicaOf(name: string, { initial, replica = 0 }: NewGroupOptions, host: string): number {
  if (replica === 0) return 0;
  if (typeof replica !== 'number') throw new InvalidArgumentError('replica must be a number');
  for (const id of [name, host]) checkReplicaNumber(id, String(replica));
  if (initial !== 'existing')
    throw new InvalidArgumentError(`replica ${replica} of group ${name} can only join: give it initial 'existing'`);
  return replica;
}

/**
 * Rejects addresses that cannot be dialled, because the group would wait for such a member forever. Skips this node's
 * own address, which it never dials.
 * @throws {InvalidArgumentError}
 */
export function checkAddresses(
  own: string,
  members: readonly MemberOption[],
  transport: Pick<CheckedHostOptions['transport'], 'checkAddress'>,
): void {
  for (const { id, address } of members) if (id !== own) transport.checkAddress?.(address);
}

/** Lets the transport check the address at which `members` say that others reach this node. */
export function checkOwnAddress(
  own: string,
  members: readonly MemberOption[],
  transport: Pick<CheckedHostOptions['transport'], 'checkOwnAddress'>,
): void {
  for (const { id, address } of members) if (id === own) transport.checkOwnAddress?.(address);
}
