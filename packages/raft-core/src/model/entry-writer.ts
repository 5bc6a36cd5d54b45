import { ENTRY_HEADER_BYTES, ENTRY_VERSION, type Proposal } from './entry.js';
import { writeU64 } from './u64.js';

/**
 * Writes a proposal at offset `at`, without index, term, time or checksum. Copies the payload, and returns the offset
 * of the next entry.
 */
export function writeProposal(bytes: Uint8Array, view: DataView, at: number, proposal: Proposal): number {
  const { payload } = proposal;
  const length = ENTRY_HEADER_BYTES + payload.length;
  view.setUint32(at, length, true);
  bytes[at + 8] = ENTRY_VERSION;
  bytes[at + 9] = proposal.kind;
  view.setUint16(at + 10, proposal.window ?? 0, true);
  writeU64(view, at + 36, proposal.session);
  writeU64(view, at + 44, proposal.sequence);
  bytes.set(payload, at + ENTRY_HEADER_BYTES);
  return at + length;
}
