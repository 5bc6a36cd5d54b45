import { encodeState } from '../snapshot/encode-state.js';
import type { RecordFormat } from '../snapshot/item-writer.js';
import type { Store } from '../state/store.js';
import { MAX_TINY_VALUE_BYTES } from './reference.js';

const RECORDS_WITH_CHECKSUMS: RecordFormat = {
  // A large value in memory ends the piece, so that the reader can pause between two long checksums.
  size: ({ start, end }) => end - start,
  write(items, version) {
    const { bytes, start, valueAt, recordEnd, valueLength } = version;
    const isTiny = valueLength <= MAX_TINY_VALUE_BYTES;
    items.varint(valueLength);
    items.raw(bytes, start, isTiny ? recordEnd : valueAt);
    if (!isTiny) items.uint32(version.valueChecksum);
  },
};

/** The state with checksums in place of values. It reads no segment, and does not depend on where values are. */
export function comparedState(view: Store): Iterable<Uint8Array> {
  // The digest needs no checksum at the end, which would take a second pass over the bytes.
  return encodeState(view, { checksum: 0 }, view, RECORDS_WITH_CHECKSUMS);
}
