// One node of the ledger. It takes the arguments of `kvs serve`, and logs a divergence as kvs does.
import { parseArgs } from 'node:util';
import { start } from 'lolraft';
import { ledger } from './ledger.js';

const text = { type: 'string', default: '' } as const;
const { values } = parseArgs({
  options: { id: text, members: text, listen: text, 'data-dir': text, uncompared: { type: 'boolean' } },
  allowPositionals: true,
});
const members = values.members.split(',').map((member) => member.split('=') as [string, string]);
const node = await start({
  app: ledger,
  id: values.id,
  members: Object.fromEntries(members),
  listen: values.listen,
  folder: values['data-dir'],
  // Few entries, so that nodes restart from snapshots and fetch them from each other.
  compaction: { entries: 500, trailingEntries: 100 },
  ...(values.uncompared === true && { consensus: { checkInterval: Infinity } }),
});
const alarm = (why: string): void => console.log(JSON.stringify({ why, msg: 'replicas differ' }));
node.raft.events.on('diverged', ({ message }) => alarm(message));
// A replay may have differed before `start` returned.
const { divergence } = node.raft.status();
if (divergence !== undefined) alarm(divergence.message);
