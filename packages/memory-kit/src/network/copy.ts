import {
  EntryBatch,
  type PeerEnvelope,
  type ReceivedEnvelope,
  type ServiceResponse,
  UnknownEntryError,
} from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import { copyEnvelope as copyPlain } from './copy-envelope.js';

/** Copies an envelope and decodes its entries, as a real transport would. */
export function copyEnvelope({ group, message }: PeerEnvelope): ReceivedEnvelope {
  if (message.type !== 'append' || message.entries === undefined) return copyPlain({ group, message });
  const { entries, term } = message;
  try {
    return { group, message: { ...message, entries: EntryBatch.decode(entries.firstIndex, copyBytes(entries.bytes)) } };
  } catch (error) {
    if (!(error instanceof UnknownEntryError)) throw error;
    return { group, message: { type: 'notUnderstood', term, why: error.message } };
  }
}

/** Approximate size of an envelope, in bytes. */
export function sizeOf({ message }: ReceivedEnvelope): number {
  if (message.type === 'snapshotChunk') return 64 + message.bytes.length;
  return 64 + (message.type === 'append' ? (message.entries?.byteLength ?? 0) : 0);
}

export function copyResponse(response: ServiceResponse): ServiceResponse {
  if (!('value' in response)) return structuredClone(response);
  return response.value === undefined ? { ...response } : { ...response, value: copyBytes(response.value) };
}
