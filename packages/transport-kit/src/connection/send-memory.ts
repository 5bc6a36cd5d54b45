// The send buffers of a process. A new `ArrayBuffer` for each message and frame would start full collections, so the
// connections borrow blocks. `costs.system.ts` counts the buffers.
//
// 1. A block is reused only after its connection has drained: nothing is queued, and the kernel has every frame.
// 2. A connection begins to borrow only while it is drained. Otherwise a stalled reader would pin a block in each turn.
// 3. A connection that does not drain leaves its blocks to the garbage collector.
import type { Allocate } from '@lolraft/raft-wire';

/** A block holds the largest frame, or the largest message of entries with its envelope, at the default limits. */
const BLOCK_BYTES = 260 * 1024;
/** The limit of the free blocks, and that of the blocks of one connection. */
const MAX_BLOCKS = 32;

const free: ArrayBuffer[] = [];

/** The blocks that one connection has borrowed. */
export class SendMemory {
  readonly #blocks: ArrayBuffer[] = [];
  /** The used bytes of the last block. */
  #used = 0;
  #mayBorrow = false;

  /** Allocates from a block if possible, and otherwise from the heap. */
  readonly allocate: Allocate = (size) => {
    let block = this.#blocks.at(-1);
    if (block === undefined || this.#used + size > BLOCK_BYTES) block = this.#borrow(size);
    if (block === undefined) return new Uint8Array(size);
    this.#used += size;
    return new Uint8Array(block, this.#used - size, size);
  };

  #borrow(size: number): ArrayBuffer | undefined {
    if (!this.#mayBorrow || size > BLOCK_BYTES || this.#blocks.length === MAX_BLOCKS) return undefined;
    const block = free.pop() ?? new ArrayBuffer(BLOCK_BYTES);
    this.#blocks.push(block);
    this.#used = 0;
    return block;
  }

  /** Frees the blocks, and allows new ones. Call it only while the connection is drained. */
  release(): void {
    for (const block of this.#blocks) if (free.length < MAX_BLOCKS) free.push(block);
    this.abandon();
    this.#mayBorrow = true;
  }

  /** Gives up the blocks without reusing them, and borrows none until `release`. */
  abandon(): void {
    // Unlike `pop`, setting the length calls into V8's runtime, and frees the array's memory.
    while (this.#blocks.length > 0) this.#blocks.pop();
    this.#mayBorrow = false;
  }
}
