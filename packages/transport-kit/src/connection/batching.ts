/**
 * Splits messages into batches within `limits`, with at least one message each, and encodes each batch. If a batch
 * fails to encode, its messages are encoded individually.
 *
 * @param onInvalid Receives each message that cannot be encoded.
 */
export function encodeBatches<T>(
  messages: readonly T[],
  sizeOf: (message: T) => number,
  limits: { readonly bytes: number; readonly messages: number },
  encode: (batch: readonly T[]) => Uint8Array,
  emit: (bytes: Uint8Array, batch: readonly T[]) => void,
  onInvalid: (message: T, error: unknown) => void,
): void {
  const flush = (batch: readonly T[]): void => {
    let bytes: Uint8Array;
    try {
      bytes = encode(batch);
    } catch (error) {
      const [first] = batch;
      if (batch.length === 1 && first !== undefined) onInvalid(first, error);
      else for (const message of batch) flush([message]);
      return;
    }
    emit(bytes, batch);
  };
  let from = 0;
  let bytes = 0;
  for (let index = 0; index < messages.length; index++) {
    const size = sizeOf(messages[index] as T);
    if (index > from && (bytes + size > limits.bytes || index - from >= limits.messages)) {
      flush(messages.slice(from, index));
      from = index;
      bytes = 0;
    }
    bytes += size;
  }
  if (from < messages.length) flush(from === 0 ? messages : messages.slice(from));
}

/** The size of a batch: large enough to fill a frame, and small enough to decode in one step. */
export const BATCH_LIMITS = { bytes: 192 * 1024, messages: 4096 };
