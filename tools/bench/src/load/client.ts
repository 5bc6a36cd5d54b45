import type { ReadLevel } from '../options.js';

/** The key-value interface that the load generator uses. Allows any number of concurrent calls. */
export interface BenchClient {
  /** Resolves once the write is acknowledged as replicated and durable. The bytes must not change until then. */
  put(key: Uint8Array, value: Uint8Array): Promise<void>;
  /** Resolves with the value, or undefined if the key does not exist. */
  get(key: Uint8Array, level: ReadLevel): Promise<Uint8Array | undefined>;
  close(): Promise<void>;
}
