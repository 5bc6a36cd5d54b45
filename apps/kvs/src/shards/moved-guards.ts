import { ByteReader } from '@lolraft/app/parts';
import { CorruptionError } from '@lolraft/raft-core';
import { varintLength, writeVarint } from '../machine/tree/bytes.js';
import type { Store } from '../machine/state/store.js';

/**
 * Format of guards that move to another shard: a version byte, distinct from the versions of moved keys; the count;
 * then for each guard the length of its UTF-8 name, the name, and its newest token. Numbers are base-128 varints.
 */
const VERSION = 3;

export interface EncodedGuards {
  readonly bytes: Uint8Array;
  /** The name of the first guard that did not fit. */
  readonly next: string | undefined;
}

/** Encodes guards starting at `from`: as many as fit in `maxBytes`, but at least one. Empty if there are none. */
export function encodeGuards({ guards }: Store, from: string, maxBytes: number): EncodedGuards {
  const parts: Buffer[] = [];
  let size = 1;
  let next: string | undefined;
  for (const [guard, token] of guards.entries(from)) {
    const name = Buffer.from(guard);
    const item = Buffer.allocUnsafe(varintLength(name.length) + name.length + varintLength(token));
    if (parts.length > 0 && size + item.length > maxBytes) {
      next = guard;
      break;
    }
    const at = writeVarint(item, 0, name.length);
    item.set(name, at);
    writeVarint(item, at + name.length, token);
    parts.push(item);
    size += item.length;
  }
  if (parts.length === 0) return { bytes: Buffer.alloc(0), next };
  const head = Buffer.alloc(1 + varintLength(parts.length), VERSION);
  writeVarint(head, 1, parts.length);
  return { bytes: Buffer.concat([head, ...parts]), next };
}

/** Merges encoded guards into the store, keeping the newer token of each. @throws {CorruptionError} */
export function addGuards(store: Store, bytes: Uint8Array): void {
  const reader = new ByteReader(
    bytes,
    (why) => new CorruptionError(`guards that come from another shard do not decode: ${why}`),
  );
  if (reader.byte() !== VERSION) reader.fail('another build wrote them');
  for (let left = reader.varint(); left > 0; left--) {
    const name = reader.text();
    const token = reader.varint();
    if (token > store.newestToken(name)) store.setNewestToken(name, token);
  }
  reader.end();
}
