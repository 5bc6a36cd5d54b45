import type { SimRandom } from '@lolraft/raft-testkit';

/** Clients take their session ids from `crypto`. This makes those ids deterministic during `run`. */
export async function withSeededIds<T>(random: SimRandom, run: () => Promise<T>): Promise<T> {
  Object.defineProperty(crypto, 'getRandomValues', {
    configurable: true,
    value: (bytes: Uint8Array) => {
      bytes.forEach((_, i) => (bytes[i] = random.int(256)));
      return bytes;
    },
  });
  try {
    return await run();
  } finally {
    // Restores the prototype's method.
    Reflect.deleteProperty(crypto, 'getRandomValues');
  }
}
