// A node of a declared app. SIGHUP makes n3 differ from the others, and SIGUSR2 fills the disk of this node.
import { asReleased } from '@lolraft/app/internal';
import { FaultyStorage } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { defineApp, start } from 'lolraft';

const [id = '', http = '', members = '', folder = ''] = process.argv.slice(2);
const storage = new FaultyStorage(new MemoryStorage());
const declared = defineApp({
  name: 'faulty',
  state: () => ({ text: '' }),
  commands: {
    set: (state, text: string) => (state.text = text),
    diverge: (state) => (state.text = `secret of ${id === 'n3' ? 'one' : 'two'}`),
  },
});
// Only in a log of calls does each replica run a command.
const app = asReleased(declared);
const node = await start({
  ...{ id, http, app, storage, folder, statusPage: true, consensus: { repair: false } },
  members: JSON.parse(members) as Record<string, string>,
});
process.on('SIGUSR2', () => {
  storage.full = true;
  node.commands.set('secret').catch(console.error);
});
process.on('SIGHUP', () => void node.commands.diverge().catch(console.error));
