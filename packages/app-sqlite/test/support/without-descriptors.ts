// Runs a batch that needs a temporary file, an install and a thread while descriptors are scarce. Prints the results.
import { Thread } from '../../src/store/thread.js';
import { numbers, ROWS, sqlApp } from './app.js';
import { BINDING } from './binding.js';
import { leaveFree } from './descriptors.js';
import { stored, TestReplica, textOf } from './test-replica.js';

await using test = new TestReplica(sqlApp(ROWS));
await test.sql(`${numbers(2_000)} INSERT INTO t SELECT i, format('%100d', i) FROM n`);
leaveFree(0);
const applied = test.batch(['later', { now: "UPDATE t SET v = v || 'x'", then: '' }]);
leaveFree(Infinity);
await applied;

const { machine } = test.replica;
const snapshot = stored(await textOf(machine.snapshot()));
// A running thread could free a descriptor.
await machine.engine?.close();
leaveFree(0);
const install = await machine.install(snapshot).catch((error: unknown) => (error as Error).name);

leaveFree(20);
const thread = new Thread({ module: BINDING, file: `${test.folder}/app.db`, access: 'read' });
const rows = await thread.run({ sql: "SELECT 'a'", values: [], now: 0 });
await thread.close();

leaveFree(Infinity);
await machine.install(snapshot);
const lengths = await test.sql('SELECT DISTINCT length(v) FROM t');
console.log(JSON.stringify([machine.tasks.byId.size, lengths, install, rows]));
