/** Field number of `PeerBatch.messages`. */
export const MESSAGES = 1;

/** Maximum messages per batch. */
export const MAX_BATCH_MESSAGES = 65_536;
