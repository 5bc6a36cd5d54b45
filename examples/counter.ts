// A counter on three nodes: the program of the README.
import { setInterval } from 'node:timers/promises';
import { defineApp, start } from 'lolraft';

const app = defineApp({
  name: 'counter',
  state: () => ({ count: 0 }),
  commands: { add: (state, amount: number) => (state.count += amount) },
});

const members = {
  n1: 'ws://127.0.0.1:7001',
  n2: 'ws://127.0.0.1:7002',
  n3: 'ws://127.0.0.1:7003',
};
const node = await start({ id: process.argv[2] ?? 'n1', members, app });

for await (const _ of setInterval(500)) {
  console.log(`the counter is ${await node.commands.add(1)}`);
}
