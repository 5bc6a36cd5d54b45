import type { PeerEnvelope, ReceivedEnvelope } from '@lolraft/raft-core';
import { decodePeerBatch, MAX_BATCH_MESSAGES, writePeerBatch } from '@lolraft/raft-wire';
import { copyEnvelope, describeMessage } from './copy-envelope.js';
import type { Kernel } from '../kernel/kernel.js';

const BLOCK_BYTES = 64 * 1024;

function isUnderstood(envelope: ReceivedEnvelope): envelope is PeerEnvelope {
  return envelope.message.type !== 'notUnderstood';
}

/** Encodes and decodes peer messages as a real transport does. The receiver shares no memory with the sender. */
export class Wire {
  readonly #kernel: Kernel;
  #block = new ArrayBuffer(0);
  #used = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Returns what the receiver reads. All simulated nodes are correct, so a refused message is a violation. */
  transmit(sender: string, envelopes: readonly PeerEnvelope[]): PeerEnvelope[] {
    if (envelopes.length > MAX_BATCH_MESSAGES) return envelopes.flatMap((each) => this.transmit(sender, [each]));
    try {
      const received = decodePeerBatch(writePeerBatch(envelopes, this.#allocate));
      if (received.every(isUnderstood)) return received;
      throw new Error('the decoder does not understand it');
    } catch (error) {
      const sent = envelopes.map(({ group, message }) => `${group} ${describeMessage(message)}`).join(', ');
      this.#kernel.violate('wire', `the codec refuses what ${sender} sends (${sent}): ${String(error)}`);
      return envelopes.map(copyEnvelope);
    }
  }

  /** Small batches share a block, because a buffer for each would cost more than the codec. */
  readonly #allocate = (bytes: number): Uint8Array => {
    if (bytes > BLOCK_BYTES / 4) return new Uint8Array(bytes);
    if (this.#used + bytes > this.#block.byteLength) {
      this.#block = new ArrayBuffer(BLOCK_BYTES);
      this.#used = 0;
    }
    this.#used += bytes;
    return new Uint8Array(this.#block, this.#used - bytes, bytes);
  };
}
