// A node whose program makes two last calls at SIGTERM. Arguments: the id, the folder, the members as JSON, the build.
import { once } from 'node:events';
import { defineApp, start } from '../../../src/index.js';

const [id = '', folder = '', members = '', build] = process.argv.slice(2);
const app = defineApp({
  name: 'counter',
  state: () => ({ count: 0 }),
  migrations: build === 'new' ? { empty: () => undefined } : {},
  commands: { add: (state) => ++state.count },
});
const signalled = once(process, 'SIGTERM');
const node = await start({ id, folder, members: JSON.parse(members), app });
console.log(`${build} build has counted ${await node.commands.add(undefined, { timeout: 120_000 })}`);
await signalled;
// The node has begun to drain already. A program's last request may arrive at any time after that.
await node.raft.host.drain();
const first = await node.commands.add();
const [second] = await Promise.all([node.commands.add(), node.close()]);
console.log(`last calls: ${first}, ${second}`);
