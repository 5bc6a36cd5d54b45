import { connect, type DeclaredClient } from 'lolraft';
import type { BenchClient } from '../load/client.js';
import type { ReadLevel } from '../options.js';
import { store } from './store.js';

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** The value becomes a random text with as many characters as it has bytes. */
function textRow(key: Uint8Array, value: Uint8Array): { key: string; value: string } {
  return { key: bufferOf(key).toString(), value: bufferOf(value).toString('base64').slice(0, value.length) };
}

/** A client of the declared app. */
export class AppBenchClient implements BenchClient {
  readonly #client: DeclaredClient<typeof store>;

  constructor(addresses: readonly string[]) {
    this.#client = connect(store, addresses);
  }

  put(key: Uint8Array, value: Uint8Array): Promise<void> {
    return this.#client.commands.put(textRow(key, value));
  }

  async get(key: Uint8Array, level: ReadLevel): Promise<Uint8Array | undefined> {
    const text = await this.#client.queries.get(bufferOf(key).toString(), { level });
    return text === undefined ? undefined : Buffer.from(text);
  }

  close(): Promise<void> {
    return this.#client.close();
  }
}
