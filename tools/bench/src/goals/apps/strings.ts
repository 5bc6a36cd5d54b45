import { type DeclaredClient, defineApp, Table } from 'lolraft';

const KEYS = 10_000;

const keyOf = (n: number): string => String((n * 7_919) % KEYS).padStart(16, '0');

export const app = defineApp({
  name: 'strings',
  replicate: 'changes',
  state: () => ({ rows: new Table<string, string>() }),
  commands: { put: ({ rows }, { key, value }: { key: string; value: string }) => void rows.set(key, value) },
  queries: { get: ({ rows }, key: string) => rows.get(key) },
});

export function request(client: DeclaredClient<typeof app>, n: number): Promise<undefined> {
  return client.commands.put({ key: keyOf(n), value: String(n).padEnd(256, 'v') });
}
