import type { LeaseAliases } from '../../../machine/leases/lease-aliases.js';
import { Version } from '../../../machine/tree/version.js';
import { keyValueLength } from './key-value-message.js';

/** For each version: the index of its buffer, its start, its end, and the length of its message. */
const FIELDS_PER_VERSION = 4;

/**
 * The locations of versions in the memory of an unchanging state, such as a clone. It gives random access to the
 * versions, and their encoded lengths without decoding them.
 */
export class VersionLocations {
  readonly aliases: LeaseAliases;
  readonly #buffers: Buffer[] = [];
  readonly #numbers: Uint32Array;

  constructor(size: number, aliases: LeaseAliases) {
    this.aliases = aliases;
    this.#numbers = new Uint32Array(FIELDS_PER_VERSION * size);
  }

  set(index: number, version: Version): void {
    const { bytes, start, end } = version;
    // The versions of one page are added consecutively.
    if (this.#buffers.at(-1) !== bytes) this.#buffers.push(bytes);
    const at = FIELDS_PER_VERSION * index;
    this.#numbers[at] = this.#buffers.length - 1;
    this.#numbers[at + 1] = start;
    this.#numbers[at + 2] = end;
    this.#numbers[at + 3] = keyValueLength(version, this.aliases);
  }

  /** The length of the message KeyValue; 0 if the index was not set. */
  lengthAt(index: number): number {
    return this.#numbers[FIELDS_PER_VERSION * index + 3] as number;
  }

  at(index: number): Version {
    const at = FIELDS_PER_VERSION * index;
    const buffer = this.#buffers[this.#numbers[at] as number] as Buffer;
    return new Version(buffer, this.#numbers[at + 1] as number, this.#numbers[at + 2] as number);
  }
}
