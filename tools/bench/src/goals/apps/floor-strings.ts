// The least that an app with strings can do. Its rows are outside the state, so they have no order, rollback, digest or
// snapshot.
import { defineApp } from 'lolraft';

export { request } from './strings.js';

const rows = new Map<string, string>();

export const app = defineApp({
  name: 'floor',
  state: () => ({}),
  commands: { put: (_, { key, value }: { key: string; value: string }) => void rows.set(key, value) },
});
