/*
 * The backup of a cluster with several groups. It has the blocks of `resource-blocks.ts`, and a version that 0.4.0
 * refuses. A `Header` block begins each section, and `State` blocks carry the bytes of a group's own backup. The first
 * section is `main`. The `End` block says whether the cluster may have had further groups.
 */
import { ChunkReader } from '../../../internal/chunk-reader.js';
import { copyBytes } from '../../../model/copy-bytes.js';
import { CorruptionError, UnknownEntryError } from '../../../model/errors.js';
import { DEFAULT_GROUP, type GroupId, groupId } from '../../../model/ids.js';
import { openResource, type ResourceHeader } from './resource.js';
import { BlockKind, encodeBlock, encodeMagic, GROUPS_VERSION, MAX_BLOCK_BYTES, readBlocks } from './resource-blocks.js';

const MAGIC = encodeMagic(GROUPS_VERSION);

type Bytes = AsyncIterable<Uint8Array>;

export type GroupsSection =
  | { readonly type: 'saved'; readonly group: GroupId; readonly bytes: Bytes }
  /** `ended`: only the group's name stays used. `missing`: the group has existed, and has no backup. */
  | { readonly type: 'ended' | 'missing'; readonly group: GroupId };

/** The groups of a backup other than `main`. */
export interface GroupsContents extends Readonly<Record<GroupsSection['type'], readonly GroupId[]>> {
  /** False if the cluster may have had groups that are not listed. */
  readonly listsAll: boolean;
  /** Why `listsAll` is false, if the cluster's archive should have listed all groups. */
  readonly doubt?: string | undefined;
}

const jsonBlock = (kind: BlockKind, value: object): Uint8Array =>
  encodeBlock(kind, new TextEncoder().encode(JSON.stringify(value)));

/** @param sections begin with `main`. */
export async function* encodeGroupsBackup(
  sections: AsyncIterable<GroupsSection> | Iterable<GroupsSection>,
  listsAll: boolean,
  doubt?: string,
): AsyncGenerator<Uint8Array, void> {
  yield copyBytes(MAGIC);
  for await (const section of sections) {
    yield jsonBlock(BlockKind.Header, { type: section.type, group: section.group });
    if (section.type === 'saved')
      for await (const chunk of section.bytes)
        for (let at = 0; at < chunk.length; at += MAX_BLOCK_BYTES)
          yield encodeBlock(BlockKind.State, chunk.subarray(at, at + MAX_BLOCK_BYTES));
  }
  yield jsonBlock(BlockKind.End, { listsAll, doubt });
}

export function beginsGroupsBackup(head: Uint8Array): boolean {
  return MAGIC.every((byte, i) => head[i] === byte);
}

/**
 * @param visit gets the backup of each group, `main` first.
 * @throws {CorruptionError | UnknownEntryError}
 */
export async function readGroupsBackup(
  source: Bytes,
  visit: (group: GroupId, bytes: Bytes) => Promise<unknown>,
): Promise<GroupsContents> {
  const blocks = readBlocks(source, GROUPS_VERSION);
  const lists: Record<GroupsSection['type'], GroupId[]> = { saved: [], ended: [], missing: [] };
  const seen = new Set<GroupId>();
  try {
    let { value: block } = await blocks.next();
    async function* bytes(): AsyncGenerator<Uint8Array, void> {
      for (block = (await blocks.next()).value; block?.kind === BlockKind.State; block = (await blocks.next()).value)
        yield block.payload;
    }
    while (block?.kind === BlockKind.Header) {
      const { type, group } = decodeSection(block.payload);
      if (seen.has(group) || (seen.size === 0 && (group !== DEFAULT_GROUP || type !== 'saved'))) throw outOfOrder();
      seen.add(group);
      if (group !== DEFAULT_GROUP) lists[type].push(group);
      if (type === 'saved') await visit(group, bytes());
      else block = (await blocks.next()).value;
    }
    if (block?.kind !== BlockKind.End || seen.size === 0) throw outOfOrder();
    const { listsAll, doubt } = decodeObject(block.payload);
    return { ...lists, listsAll: listsAll === true, ...(typeof doubt === 'string' && { doubt }) };
  } finally {
    await blocks.return();
  }
}

export interface VerifiedBackup<T> {
  /** The backup's header: that of `main`, if there are several groups. */
  readonly header: ResourceHeader;
  readonly result: T;
  /** The groups other than `main`. Undefined for the backup of one group. */
  readonly groups?: GroupsContents | undefined;
}

/**
 * Reads a backup of one group or of several to its end, which verifies all checksums.
 * @param readState reads the state of the first group.
 * @throws {CorruptionError | UnknownEntryError}
 */
export async function verifyAnyBackup<T>(
  source: Bytes,
  readState: (state: Bytes) => Promise<T>,
): Promise<VerifiedBackup<T>> {
  const chunks = source[Symbol.asyncIterator]();
  const reader = new ChunkReader(chunks);
  await reader.fill(MAGIC.length);
  async function* all(): AsyncGenerator<Uint8Array, void> {
    try {
      yield reader.buffered;
      for (let next = await chunks.next(); next.done !== true; next = await chunks.next()) yield next.value;
    } finally {
      await chunks.return?.();
    }
  }
  const readFirst = async (bytes: Bytes): Promise<VerifiedBackup<T>> => {
    const { header, state } = await openResource(bytes);
    return { header, result: await readState(state) };
  };
  if (!beginsGroupsBackup(reader.buffered)) return await readFirst(all());
  let main!: VerifiedBackup<T>;
  const groups = await readGroupsBackup(all(), async (group, bytes) => {
    if (group === DEFAULT_GROUP) main = await readFirst(bytes);
    else for await (const _ of (await openResource(bytes)).state);
  });
  return { ...main, groups };
}

function decodeSection(payload: Uint8Array): Pick<GroupsSection, 'type' | 'group'> {
  const { type, group } = decodeObject(payload);
  if (type !== 'saved' && type !== 'ended' && type !== 'missing')
    throw new UnknownEntryError('a backup has a section that this build does not know: run a newer build');
  return { type, group: groupId(group as string) };
}

function decodeObject(payload: Uint8Array): Record<string, unknown> {
  try {
    return { ...(JSON.parse(new TextDecoder().decode(payload)) as object) };
  } catch (error) {
    throw new CorruptionError('a section of a backup cannot be read', error);
  }
}

function outOfOrder(): CorruptionError {
  return new CorruptionError('the groups of a backup are out of order');
}
