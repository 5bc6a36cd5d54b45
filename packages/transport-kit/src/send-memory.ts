import type { Allocate } from '@lolraft/raft-wire';

/** What a busy turn sends on one connection fits twice: as messages, and as frames. */
const BLOCK_BYTES = 256 * 1024;

/** The one block of this process that nobody has borrowed. */
let spare: ArrayBuffer | undefined;

/**
 * Memory for what a connection sends. The system mostly takes a frame within the call that writes it, so all connections can
 * use the same block in turn: it is in the processor's cache, and the garbage collector never hears of it.
 */
export class SendMemory {
  #block: ArrayBuffer | undefined;
  #used = 0;

  /** A part of the block while that is borrowed and has room, and otherwise new memory. */
  readonly allocate: Allocate = (size) => {
    if (this.#block === undefined || this.#used + size > BLOCK_BYTES) return new Uint8Array(size);
    this.#used += size;
    return new Uint8Array(this.#block, this.#used - size, size);
  };

  /** @returns false if it has the block already. */
  borrow(): boolean {
    if (this.#block !== undefined) return false;
    this.#block = spare ?? new ArrayBuffer(BLOCK_BYTES);
    this.#used = 0;
    spare = undefined;
    return true;
  }

  /** @param isFree Whether nothing needs the bytes any more. If not, the block stays with them, and is never written to again. */
  release(isFree: boolean): void {
    if (isFree) spare = this.#block;
    this.#block = undefined;
  }
}
