import { type DeclaredClient, defineApp, Table } from 'lolraft';

export const KEYS = 10_000;

export const keyOf = (position: number): string => String(position).padStart(16, '0');

/** The input of the request with the number `n`. */
export function rowOf(n: number): { key: string; value: string } {
  return { key: keyOf((n * 7_919) % KEYS), value: String(n).padEnd(256, 'v') };
}

export const app = defineApp({
  name: 'strings',
  // This option makes 0.4.0 log changes too, in `--goals older`.
  replicate: 'changes',
  state: () => ({ rows: new Table<string, string>() }),
  commands: { put: ({ rows }, { key, value }: { key: string; value: string }) => void rows.set(key, value) },
  queries: { get: ({ rows }, key: string) => rows.get(key) },
});

export function request(client: DeclaredClient<typeof app>, n: number): Promise<undefined> {
  return client.commands.put(rowOf(n));
}
