import { type DeclaredClient, defineApp, Table } from 'lolraft';

const KEYS = 10_000;

/** The input of the request with the number `n`. */
export function rowOf(n: number): { key: string; value: string } {
  return { key: String((n * 7_919) % KEYS).padStart(16, '0'), value: String(n).padEnd(256, 'v') };
}

export const app = defineApp({
  name: 'strings',
  replicate: 'changes',
  state: () => ({ rows: new Table<string, string>() }),
  commands: { put: ({ rows }, { key, value }: { key: string; value: string }) => void rows.set(key, value) },
  queries: { get: ({ rows }, key: string) => rows.get(key) },
});

export function request(client: DeclaredClient<typeof app>, n: number): Promise<undefined> {
  return client.commands.put(rowOf(n));
}
