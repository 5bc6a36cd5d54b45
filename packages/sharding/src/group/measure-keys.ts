import type { Key, KeyRange } from '../keys/key-range.js';
import type { KeyTransfer } from './shardable-app.js';

/** The length and the end of the piece that `exportKeys` would return. It reads no values if the app can avoid that. */
export function measureKeys(
  app: Pick<KeyTransfer, 'exportKeys' | 'measureKeys'>,
  range: KeyRange,
  maxBytes: number,
): { readonly size: number; readonly next?: Key | undefined } {
  if (app.measureKeys !== undefined) return app.measureKeys(range, maxBytes);
  const { bytes, next } = app.exportKeys(range, maxBytes);
  return { size: bytes.length, next };
}
