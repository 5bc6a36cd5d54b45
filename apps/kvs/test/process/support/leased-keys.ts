import type { KvsClient } from '@lolraft/kvs-client';
import { until } from '@lolraft/tool-process-kit';

/** Keys in each of the first shards, and after them. */
export const KEYS = ['1', '5', 'a', 'f', 'm', 'mm', 'n', 'z'];

export async function present(client: KvsClient, prefix: string): Promise<string[]> {
  const found: string[] = [];
  for await (const { key } of client.range('all', { keysOnly: true })) {
    const name = Buffer.from(key).toString();
    if (name.endsWith(prefix)) found.push(name.slice(0, -prefix.length));
  }
  return found;
}

export async function gone(client: KvsClient, suffix: string): Promise<void> {
  let left: string[] = [];
  await until(
    async () => {
      left = await present(client, suffix);
      return left.length === 0;
    },
    () => `no keys with ${suffix}, but: ${left.join()}`,
  );
}
