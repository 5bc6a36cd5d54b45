import { KvsClient } from '@lolraft/kvs-client';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import type { MapOperation } from './map-operation.js';

const TIMEOUT = 30_000;
/** Keys that are read at a time. */
const CONCURRENCY = 32;

/** The possible final values of each key, to check at the end of a run that no acknowledged write was lost. */
export class LastValues {
  readonly #values = new Map<string, ReadonlySet<string | null>>();

  get keys(): string[] {
    return [...this.#values.keys()];
  }

  /** @param operations The complete history of some keys. */
  learn(operations: readonly MapOperation[]): void {
    const byKey = new Map<string, MapOperation[]>();
    for (const operation of operations) {
      const { key } = operation.input;
      const known = byKey.get(key);
      if (known === undefined) byKey.set(key, [operation]);
      else known.push(operation);
    }
    for (const [key, all] of byKey) this.#values.set(key, lastOf(all));
  }

  /** @throws if `found` is not a possible final value of the key. */
  check(key: string, found: string | null): void {
    const expected = this.#values.get(key);
    if (expected === undefined || expected.has(found)) return;
    const names = [...expected].map((value) => value ?? 'nothing').join(' or ');
    throw new Error(`${key} holds ${found ?? 'nothing'} at the end, and ${names} was written last`);
  }
}

/**
 * The values of all writes that no acknowledged write strictly follows. A write of unknown outcome may always be last.
 */
function lastOf(operations: readonly MapOperation[]): ReadonlySet<string | null> {
  const values = new Set<string | null>();
  let newest = -Infinity;
  for (const { input, output, called } of operations)
    if (input.type !== 'get' && output !== undefined && output.done !== false) newest = Math.max(newest, called);
  if (newest === -Infinity) values.add(null);
  for (const { input, output, returned } of operations)
    if (input.type !== 'get' && output?.done !== false && returned >= newest) values.add(input.value);
  return values;
}

/**
 * Reads every key of the run.
 * @throws if a key does not have one of its possible final values.
 */
export async function checkLastValues({ transport, addresses }: ChaosCluster, last: LastValues): Promise<void> {
  await using client = new KvsClient({ transport, endpoints: addresses, timeout: TIMEOUT });
  const { keys } = last;
  for (let i = 0; i < keys.length; i += CONCURRENCY)
    await Promise.all(
      keys.slice(i, i + CONCURRENCY).map(async (key) => {
        const found = await client.get(key);
        last.check(key, found === undefined ? null : new TextDecoder().decode(found.value));
      }),
    );
}
