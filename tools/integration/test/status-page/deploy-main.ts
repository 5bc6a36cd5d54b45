// A node of one build of an app. The migration `slow` runs until SIGHUP, and the one whose name is markup fails.
import { defineApp, start } from 'lolraft';

const [id = '', http = '', members = '', folder = '', ...names] = process.argv.slice(2);
let isHeld = true;
process.on('SIGHUP', () => (isHeld = false));

function* migrate(name: string): Generator<void> {
  if (name.startsWith('<')) throw new Error('secret');
  while (name === 'slow' && isHeld) yield;
}

const app = defineApp({
  name: 'deployed',
  state: () => ({ text: '' }),
  migrations: Object.fromEntries(names.map((name) => [name, () => migrate(name)])),
  commands: { set: (state, text: string) => (state.text = text) },
});
await start({ id, http, app, folder, statusPage: true, members: JSON.parse(members) as Record<string, string> });
