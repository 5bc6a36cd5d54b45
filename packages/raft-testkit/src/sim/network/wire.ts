import type { PeerEnvelope, ReceivedEnvelope } from '@lolraft/raft-core';
import { decodePeerBatch } from '@lolraft/raft-wire';
import { MAX_BATCH_MESSAGES, writePeerBatch } from '@lolraft/raft-wire/internal';
import { copyEnvelope, describeMessage } from './copy-envelope.js';
import type { Kernel } from '../kernel/kernel.js';
import type { SimCodec } from './sim-network.js';

function isUnderstood(envelope: ReceivedEnvelope): envelope is PeerEnvelope {
  return envelope.message.type !== 'notUnderstood';
}

/** Encodes and decodes peer messages as a real transport does. The receiver shares no memory with the sender. */
export class Wire implements SimCodec {
  readonly #kernel: Kernel;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Returns what the receiver reads. All simulated nodes are correct, so a refused message is a violation. */
  transmit(sender: string, envelopes: readonly PeerEnvelope[]): PeerEnvelope[] {
    if (envelopes.length > MAX_BATCH_MESSAGES) return envelopes.flatMap((each) => this.transmit(sender, [each]));
    try {
      const received = decodePeerBatch(writePeerBatch(envelopes, (bytes) => new Uint8Array(bytes)));
      if (received.every(isUnderstood)) return received;
      throw new Error('the decoder does not understand it');
    } catch (error) {
      const sent = envelopes.map(({ group, message }) => `${group} ${describeMessage(message)}`).join(', ');
      this.#kernel.violate('wire', `the codec refuses what ${sender} sends (${sent}): ${String(error)}`);
      return envelopes.map(copyEnvelope);
    }
  }
}
