// Jobs that outlive their workers: a timer hands a job to another worker if its own does not finish it in time.
import { setTimeout as sleep } from 'node:timers/promises';
import { defineApp, start, Table } from 'lolraft';

/** Milliseconds that a worker has for a job. */
const LEASE = 5_000;

const queue = defineApp({
  name: 'jobs',
  state: () => ({
    lastId: 0,
    waiting: new Table<number, string>(),
    taken: new Table<number, { text: string; timer: string }>(),
  }),
  commands: {
    add(state, text: string) {
      state.waiting.set(++state.lastId, text);
    },
    take({ waiting, taken }, _input, { after }) {
      const [first] = waiting.entries({ limit: 1 });
      if (first === undefined) return undefined;
      const [id, text] = first;
      waiting.delete(id);
      taken.set(id, { text, timer: after(LEASE, 'requeue', id) });
      return { id, text };
    },
    requeue({ waiting, taken }, id: number) {
      const job = taken.get(id);
      taken.delete(id);
      if (job !== undefined) waiting.set(id, job.text);
    },
    finish({ waiting, taken }, id: number, { cancel }) {
      const job = taken.get(id);
      if (job !== undefined) cancel(job.timer);
      taken.delete(id);
      waiting.delete(id);
    },
  },
  queries: { left: ({ waiting, taken }) => waiting.size + taken.size },
});

const id = process.argv[2] ?? 'n1';
const members = { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002', n3: 'ws://127.0.0.1:7003' };
const { commands, queries } = await start({ id, members, app: queue });
// Every node adds jobs and does some.
for (let number = 1; ; number++) {
  await commands.add(`letter ${number} of ${id}`);
  const job = await commands.take();
  if (job === undefined) continue;
  await sleep(300);
  await commands.finish(job.id);
  console.log(`${id} has sent ${job.text}; ${await queries.left()} are left`);
}
