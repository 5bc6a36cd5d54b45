// The backup of all groups of a cluster in one file. A copy is whole, or the command fails: see `saveGroup`.
import type { RaftClient } from '@lolraft/raft-client';
import { bytesOfParts, nameGroup, type SaveGroupOptions, saveGroup } from '@lolraft/raft-client/internal';
import { DEFAULT_GROUP, type GroupId, RaftError, type SnapshotPart, UnavailableError } from '@lolraft/raft-core';
import { encodeGroupsBackup, encodeResource, type GroupsSection, openResource } from '@lolraft/raft-core/internal';
import { GroupCensus } from './group-census.js';

const ADVICE = 'Start enough of its nodes for a leader, or end it with deleteGroup';

export interface SaveGroupsOptions extends SaveGroupOptions {
  readonly onGroup: (done: number, names: number) => void;
  readonly warn: (text: string) => void;
}

/**
 * A cluster without other groups gives a plain snapshot, which older builds restore too. `index` is that of `main`, and
 * `size` that of the parts so far.
 * @throws {RaftError} from the iteration, that names the group.
 */
export async function* saveGroups(client: RaftClient, options: SaveGroupsOptions): AsyncGenerator<SnapshotPart, void> {
  const census = await GroupCensus.open(client, options.signal);
  const { state } = await census.restoreProgress();
  if (state === 'pending')
    throw new UnavailableError('the cluster still restores its groups: repeat this when it has ended', 'not_applied');
  const listsAll = state === 'complete';
  if (!listsAll) options.warn('the restore of this cluster is not complete, and one of this backup will not be either');
  const names = await census.names();
  let index = 0;
  async function* read(group: GroupId): AsyncGenerator<Uint8Array, void> {
    async function* parts(): AsyncGenerator<SnapshotPart, void> {
      for await (const part of saveGroup(client.group(group), options)) {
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
      const fate = await census.fateOf(group).catch((error: unknown) => {
        throw nameGroup(error, `group ${group}`, 'Start or remove that node');
      });
      if (fate === 'stored') yield { type: 'saved', group, bytes: read(group) };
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

function withGroup(error: unknown, group: GroupId): unknown {
  const named = nameGroup(error, `group ${group}`, group === DEFAULT_GROUP ? undefined : ADVICE);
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
