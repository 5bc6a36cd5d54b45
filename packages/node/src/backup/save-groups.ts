// The backup of all groups of a cluster in one file. A copy is whole, or the command fails: see `saveGroup`.
import type { RaftClient } from '@lolraft/raft-client';
import {
  bytesOfParts,
  nameGroup,
  retryBackupStep,
  type SaveGroupOptions,
  saveGroup,
} from '@lolraft/raft-client/internal';
import {
  DEFAULT_GROUP,
  type GroupId,
  InvalidArgumentError,
  RaftError,
  type SnapshotPart,
  UnavailableError,
} from '@lolraft/raft-core';
import { encodeGroupsBackup, encodeResource, type GroupsSection, openResource } from '@lolraft/raft-core/internal';
import { GroupCensus } from './group-census.js';

const ADVICE = 'Repeat this once "raftctl status" shows no problem of that group';

/** The one node from which all groups are read. */
export interface NamedNode {
  readonly address: string;
  /** Whether the backup may lack writes, and groups of which the node has no state. */
  readonly isStale: boolean;
  /** @throws {RaftError} */
  hasState(group: GroupId): Promise<boolean>;
  read(group: GroupId): AsyncIterable<SnapshotPart>;
}

export interface SaveGroupsOptions extends SaveGroupOptions {
  readonly from?: NamedNode | undefined;
  readonly onGroup: (done: number, names: number) => void;
  readonly warn: (text: string) => void;
}

/**
 * Saves all groups as one backup. A cluster without other groups gives a plain snapshot, which older builds restore
 * too. `index` is that of `main`, and `size` that of the parts so far.
 * @throws {RaftError} from the iteration, that names the group.
 */
export async function* saveGroups(client: RaftClient, options: SaveGroupsOptions): AsyncGenerator<SnapshotPart, void> {
  const { from } = options;
  const open = (): Promise<GroupCensus> => GroupCensus.open(client, options.signal, from?.address);
  let census = await open();
  /** Retries a request. A census gives a node up after one timeout, so each retry has a new census. */
  function ask<T>(request: () => Promise<T>): Promise<T> {
    let attempts = 0;
    return retryBackupStep(options, async () => {
      if (attempts++ > 0) census = await open();
      return await request();
    });
  }
  const { state } = await ask(() => census.restoreProgress());
  if (state === 'pending')
    throw new UnavailableError('the cluster still restores its groups: repeat this when it has ended', 'not_applied');
  if (state !== 'complete')
    options.warn('the restore of this cluster is not complete, and one of this backup will not be either');
  const names = await ask(async () => {
    const found = await census.names();
    if (!census.mayLackNames || from?.isStale === true) return found;
    throw new UnavailableError(
      `nothing was saved, because only ${census.silent.join(', ')} may know some groups: start those nodes, with the ` +
        'option groups. To save what one node has, add --node ADDRESS --stale',
      'not_applied',
    );
  });
  const listsAll = state === 'complete' && !census.mayLackNames;
  if (census.mayLackNames) options.warn(`the file lacks any group that only ${census.silent.join(', ')} know`);
  let index = 0;
  async function* read(group: GroupId): AsyncGenerator<Uint8Array, void> {
    async function* parts(): AsyncGenerator<SnapshotPart, void> {
      for await (const part of from?.read(group) ?? saveGroup(client.group(group), options)) {
        if (group === DEFAULT_GROUP) ({ index } = part);
        yield part;
      }
    }
    try {
      yield* bytesOfParts(parts());
    } catch (error) {
      throw withGroup(error, group);
    }
  }
  async function* sections(): AsyncGenerator<GroupsSection, void> {
    yield { type: 'saved', group: DEFAULT_GROUP, bytes: read(DEFAULT_GROUP) };
    for (const [done, group] of names.entries()) {
      options.onGroup(done, names.length);
      const asking = from?.isStale === true ? census.fateOf(group).catch(mayBeStored) : ask(() => census.fateOf(group));
      const fate = await asking.catch((error: unknown) => {
        throw nameGroup(error, `group ${group}`, 'Start or remove that node');
      });
      if (fate === 'stored' && from !== undefined && !(await from.hasState(group))) yield missing(group, from, options);
      else if (fate === 'stored') yield { type: 'saved', group, bytes: read(group) };
      else if (fate === 'ended') yield { type: 'ended', group };
      else if (fate === 'lost') {
        options.warn(
          `the nodes of group ${group} have left, so a restore of this backup will report it as missing. Restore ` +
            'its last backup under another name, and end it with deleteGroup',
        );
        yield { type: 'missing', group };
      }
    }
  }
  const isPlain = names.length === 0 && listsAll;
  let offset = 0;
  for await (const bytes of isPlain ? asOnlyGroup(read(DEFAULT_GROUP)) : encodeGroupsBackup(sections(), listsAll)) {
    yield { type: 'snapshotPart', index, size: offset + bytes.length, offset, bytes };
    offset += bytes.length;
  }
}

/** Counts a group as stored if its fate is unavailable, because a node that gives no report may have it. */
function mayBeStored(error: unknown): 'stored' {
  if (error instanceof UnavailableError) return 'stored';
  throw error;
}

/** @throws {InvalidArgumentError} unless the backup may lack the group. */
function missing(group: GroupId, { address, isStale }: NamedNode, { warn }: SaveGroupsOptions): GroupsSection {
  const lack = `${address} has no state of group ${group}`;
  if (!isStale)
    throw new InvalidArgumentError(
      `nothing was saved, because ${lack}: save without --node, or add --stale to record the group as missing`,
    );
  warn(`${lack}, so the file records it as missing. Save it from another node, with --group`);
  return { type: 'missing', group };
}

function withGroup(error: unknown, group: GroupId): unknown {
  const named = nameGroup(error, `group ${group}`, ADVICE);
  if (named !== error || !(error instanceof RaftError) || error.code === 'ABORTED') return named;
  return new RaftError(error.code, `group ${group} cannot be saved: ${error.message}`, { cause: error });
}

async function* asOnlyGroup(snapshot: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
  const { header, sessions, state, close } = await openResource(snapshot);
  try {
    yield* encodeResource({ ...header, isOnlyGroup: true }, sessions, state);
  } finally {
    await close();
  }
}
