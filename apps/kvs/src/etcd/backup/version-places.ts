import type { LeaseAliases } from '../../state/lease-aliases.js';
import { Version } from '../../state/version.js';
import { keyValueLength } from './key-value-message.js';

/** Of each version: the buffer in which it lies, from where to where, and how long its message is. */
const NUMBERS = 4;

/**
 * Where versions lie in the memory of a state that does not change, as its clones do not. So they can be found again in any order, and their
 * lengths without looking at them.
 */
export class VersionPlaces {
  readonly aliases: LeaseAliases;
  readonly #buffers: Buffer[] = [];
  readonly #numbers: Uint32Array;

  constructor(size: number, aliases: LeaseAliases) {
    this.aliases = aliases;
    this.#numbers = new Uint32Array(NUMBERS * size);
  }

  set(index: number, version: Version): void {
    const { bytes, start, end } = version;
    // Those of one page come one behind the other.
    if (this.#buffers.at(-1) !== bytes) this.#buffers.push(bytes);
    const at = NUMBERS * index;
    this.#numbers[at] = this.#buffers.length - 1;
    this.#numbers[at + 1] = start;
    this.#numbers[at + 2] = end;
    this.#numbers[at + 3] = keyValueLength(version, this.aliases);
  }

  /** Of the message KeyValue; 0: nothing was set. */
  lengthAt(index: number): number {
    return this.#numbers[NUMBERS * index + 3] as number;
  }

  at(index: number): Version {
    const at = NUMBERS * index;
    const buffer = this.#buffers[this.#numbers[at] as number] as Buffer;
    return new Version(buffer, this.#numbers[at + 1] as number, this.#numbers[at + 2] as number);
  }
}
