// The least that an app with strings can do. Its rows are outside the state, so they have no order, rollback, digest or
// snapshot.
import { type DeclaredClient, defineApp } from 'lolraft';

const KEYS = 10_000;
const rows = new Map<string, string>();

export const app = defineApp({
  name: 'floor',
  state: () => ({}),
  commands: { put: (_, { key, value }: { key: string; value: string }) => void rows.set(key, value) },
});

export function request(client: DeclaredClient<typeof app>, n: number): Promise<undefined> {
  return client.commands.put({ key: String((n * 7_919) % KEYS).padStart(16, '0'), value: String(n).padEnd(256, 'v') });
}
