import { RESTORE_TERM_GAP } from '../consensus/first-entries.js';
import { BLANK_CONFIGURATION, type Configuration } from '../model/configuration.js';
import { InvalidArgumentError } from '../model/errors.js';
import { checkReplicaNumber } from '../model/replica-ids.js';
import { bindsAnother } from '../model/seat.js';
import type { Clock } from '../ports/clock.js';
import type { SnapshotOwner, SnapshotStore } from '../ports/snapshots.js';
import type { GroupWrite, RaftStorage, StoredGroup } from '../ports/storage.js';
import type { DiskWriter } from './disk-writer.js';
import { foundingConfiguration, foundingRecord, isRecord, type MemberOption } from './founding.js';
import type { CheckedHostOptions, GroupOptions, NewGroupOptions } from './host-options.js';
import { importSnapshot } from './restore.js';

/** A group that is not in the storage yet. */
export interface NewGroup {
  readonly write: GroupWrite;
  /** What the storage has once that is written. */
  readonly stored: StoredGroup;
}

/** What a new group begins with: a founder with the founding members, one that joins with nobody. */
export async function beginGroup(
  owner: SnapshotOwner,
  initial: Configuration,
  { app, restore }: GroupOptions,
  { clock, snapshots }: { readonly clock: Clock; readonly snapshots: SnapshotStore | undefined },
): Promise<NewGroup> {
  const { group, node, store } = owner;
  // The record is of a directory that this node has lost.
  const configuration = bindsAnother(initial, node, store) ? BLANK_CONFIGURATION : initial;
  const snapshot =
    restore === undefined || snapshots === undefined || configuration === BLANK_CONFIGURATION
      ? foundingRecord(configuration)
      : await importSnapshot(snapshots, clock, owner, configuration, restore);
  const { index, term } = snapshot;
  // By the gap the first leader knows of the restore.
  const gap = snapshot.tag !== undefined && app.commandAfterRestore !== undefined ? RESTORE_TERM_GAP : 0;
  const hardState = { term: term + gap, votedFor: undefined };
  return {
    write: { group, hardState, snapshot },
    stored: { group, hardState, snapshot, firstIndex: index + 1, lastIndex: index },
  };
}

interface FoundingOptions {
  readonly clock: Clock;
  readonly storage: Pick<RaftStorage, 'write'>;
}

/** First writes of new groups: of many that begin at a time, one for all. */
export class Foundings {
  readonly #options: FoundingOptions;
  readonly #disk: DiskWriter;
  readonly #waiting: GroupWrite[] = [];
  #writing: Promise<void> | undefined;

  constructor(options: FoundingOptions, disk: DiskWriter) {
    this.#options = options;
    this.#disk = disk;
  }

  /** Resolves when it is durable. @throws {StorageFullError} and nothing is written then. */
  write(write: GroupWrite): Promise<void> {
    this.#waiting.push(write);
    this.#writing ??= this.#writeAll();
    return this.#writing;
  }

  async #writeAll(): Promise<void> {
    // Those of the same turn come along.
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
 * The configuration that a group begins with on a host that runs already.
 * @throws {InvalidArgumentError}
 */
export function beginningOf(
  name: string,
  { initial, members = [], restore }: NewGroupOptions,
  { id, transport }: CheckedHostOptions,
  settings: GroupOptions['settings'],
): Configuration {
  if (initial === 'existing') return BLANK_CONFIGURATION;
  const given: string = initial;
  if (given !== 'new') throw new InvalidArgumentError(`initial must be 'new' or 'existing', not ${given}`);
  const configuration = foundingConfiguration(members, settings);
  if (!members.some((member) => member.id === id))
    throw new InvalidArgumentError(
      `${id} is not among the founding members of group ${name}: create it on those, or join it with initial 'existing'`,
    );
  // The cluster's id tells founders apart that were given different snapshots. Nothing does so here.
  if (restore !== undefined && members.length > 1 && !isRecord(members))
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
 * A member whose address nobody can dial would be waited for without end. The own address may be anything: nobody here dials it.
 * @throws {InvalidArgumentError}
 */
export function checkAddresses(
  own: string,
  members: readonly MemberOption[],
  transport: Pick<CheckedHostOptions['transport'], 'checkAddress'>,
): void {
  for (const { id, address } of members) if (id !== own) transport.checkAddress?.(address);
}
