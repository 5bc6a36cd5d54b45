import { InvalidArgumentError } from '../model/errors.js';
import { clusterId, drawHex128, groupId, nodeId, storeId } from '../model/ids.js';
import { sha256Hex } from '../model/sha256.js';
import type { SnapshotTag } from '../model/state.js';
import type { SnapshotName, SnapshotOwner } from './snapshots.js';

/** The length of a tag with the longest ids and numbers. */
const MAX_BYTES = 32 + 1 + 63 + 1 + 63 + 1 + 32 + 1 + (16 + 1 + 16 + 1 + 32);

/** The start of a nonce tells the kind of its resource, so that a listing needs no reads. */
const NONCE_PREFIX = { plain: '', checkpoint: 'cc00cc00cc00', manifest: 'ff00ff00ff00' };
type ResourceKind = keyof typeof NONCE_PREFIX;

/** @param random yields numbers in [0, 1). */
export function drawNonce(random: () => number, kind: ResourceKind): string {
  return NONCE_PREFIX[kind] + drawHex128(random).slice(NONCE_PREFIX[kind].length);
}

export function kindOfTag(tag: SnapshotTag): ResourceKind {
  const nonce = parseSnapshotTag(tag)?.name.nonce ?? '';
  return (['checkpoint', 'manifest'] as const).find((kind) => nonce.startsWith(NONCE_PREFIX[kind])) ?? 'plain';
}

/** The realm in an offer. Older builds cannot adopt a manifest: they see another realm, and pull the bytes. */
export function offeredRealm(realm: string | undefined, tag: SnapshotTag): string | undefined {
  return realm !== undefined && kindOfTag(tag) === 'manifest' ? `manifest ${sha256Hex(realm)}` : realm;
}

/** A parsed tag. */
export interface NamedSnapshot {
  readonly owner: SnapshotOwner;
  readonly name: SnapshotName;
}

/**
 * The tag of a resource: `cluster/group/node/store/index-term-nonce` in ASCII, about 120 bytes. All stores share this
 * form, so tags stay valid if a folder or bucket is moved or accessed differently.
 *
 * @throws {InvalidArgumentError} if a part is malformed. The check is strict, because tags become paths and keys.
 */
export function snapshotTag(owner: SnapshotOwner, name: SnapshotName): SnapshotTag {
  return new TextEncoder().encode(`${snapshotOwnerPath(owner)}/${snapshotFileName(name)}`);
}

/** `cluster/group/node/store`. @throws {InvalidArgumentError} as `snapshotTag` does. */
export function snapshotOwnerPath({ cluster, group, node, store }: SnapshotOwner): string {
  return `${clusterId(cluster)}/${groupId(group)}/${nodeId(node)}/${storeId(store)}`;
}

/** `index-term-nonce`. @throws {InvalidArgumentError} as `snapshotTag` does. */
export function snapshotFileName({ index, term, nonce }: SnapshotName): string {
  const text = `${index}-${term}-${nonce}`;
  if (parseSnapshotFileName(text) === undefined) {
    throw new InvalidArgumentError(
      `snapshot name ${JSON.stringify(text)} is not valid: expected an index, a term and 32 hexadecimal digits`,
    );
  }
  return text;
}

/** The inverse of `snapshotFileName`. Returns undefined for any other text. */
export function parseSnapshotFileName(text: string): SnapshotName | undefined {
  const match = /^(0|[1-9]\d{0,15})-(0|[1-9]\d{0,15})-([0-9a-f]{32})$/.exec(text);
  if (match === null) return undefined;
  const [index, term] = [Number(match[1]), Number(match[2])];
  if (!Number.isSafeInteger(index) || !Number.isSafeInteger(term)) return undefined;
  return { index, term, nonce: match[3] as string };
}

/** The inverse of `snapshotTag`. Returns undefined for any other bytes: tags from logs and peers are untrusted. */
export function parseSnapshotTag(tag: SnapshotTag): NamedSnapshot | undefined {
  if (tag.length > MAX_BYTES) return undefined;
  // A spread would allocate an object for each byte.
  const text = Reflect.apply(String.fromCharCode, undefined, tag) as string;
  const [cluster = '', group = '', node = '', store = '', file = '', ...more] = text.split('/');
  const name = parseSnapshotFileName(file);
  if (name === undefined || more.length > 0) return undefined;
  try {
    const owner = { cluster: clusterId(cluster), group: groupId(group), node: nodeId(node), store: storeId(store) };
    return { owner, name };
  } catch (error) {
    if (error instanceof InvalidArgumentError) return undefined;
    throw error;
  }
}

export function sameSnapshotOwner(a: SnapshotOwner, b: SnapshotOwner): boolean {
  return a.cluster === b.cluster && a.group === b.group && a.node === b.node && a.store === b.store;
}
