import type { SnapshotTag } from '@lolraft/raft-core';

/** The in-memory equivalent of a folder or bucket. It outlives its stores, and several stores may share it. */
export class MemorySnapshotBucket {
  /** The bytes of committed resources, by tag as text. */
  readonly whole = new Map<string, Uint8Array>();
  /** The bytes of uncommitted resources, suspended or still being written. */
  readonly partial = new Map<string, Uint8Array>();

  /** The tags of all resources as text, for assertions. */
  get paths(): readonly string[] {
    return [...this.whole.keys(), ...this.partial.keys()].sort();
  }

  /** Flips the bits of `mask` in one byte of a committed resource, as a bad disk would. */
  damage(tag: SnapshotTag, offset: number, mask = 0xff): void {
    const bytes = this.whole.get(pathOf(tag));
    const byte = bytes?.[offset];
    if (bytes === undefined || byte === undefined) throw new RangeError(`there is no byte ${offset} of ${pathOf(tag)}`);
    bytes[offset] = byte ^ mask;
  }

  /** Deletes a resource, as an operator might by mistake. */
  lose(tag: SnapshotTag): void {
    this.whole.delete(pathOf(tag));
  }
}

/** A safe number of arguments for one function call. */
const MAX_ARGUMENTS = 4096;

/** Converts a tag to text. Valid tags are ASCII, but invalid ones may contain any bytes. */
export function pathOf(tag: SnapshotTag): string {
  // A spread would allocate an object for each byte.
  const text = (bytes: Uint8Array): string => Reflect.apply(String.fromCharCode, undefined, bytes) as string;
  if (tag.length <= MAX_ARGUMENTS) return text(tag);
  return text(tag.subarray(0, MAX_ARGUMENTS)) + pathOf(tag.subarray(MAX_ARGUMENTS));
}

/** An operation of a store, as passed to its hooks. */
export interface SnapshotStep {
  readonly what: 'create' | 'write' | 'commit' | 'suspend' | 'abort' | 'open' | 'read' | 'adopt' | 'delete' | 'list';
  /** The tag of the resource as text; the owner's path for `list`. */
  readonly path: string;
  /** Bytes of a `write` or `read`. */
  readonly bytes: number;
}

export type SnapshotHook = (step: SnapshotStep) => void | Promise<void>;
