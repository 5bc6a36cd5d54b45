// Applies a batch that needs a temporary file while no descriptor is free, and prints whether it was applied once.
import { closeSync, openSync } from 'node:fs';
import { numbers, ROWS, sqlApp } from './app.js';
import { TestReplica } from './test-replica.js';

await using test = new TestReplica(sqlApp(ROWS));
await test.sql(`${numbers(2_000)} INSERT INTO t SELECT i, format('%100d', i) FROM n`);
const descriptors: number[] = [];
try {
  for (;;) descriptors.push(openSync('/dev/null', 'r'));
} catch (error) {
  if ((error as NodeJS.ErrnoException).code !== 'EMFILE') throw error;
}
const applied = test.batch(['later', { now: "UPDATE t SET v = v || 'x'", then: '' }]);
for (const descriptor of descriptors) closeSync(descriptor);
await applied;
const lengths = await test.sql('SELECT DISTINCT length(v) FROM t');
console.log(JSON.stringify([test.replica.machine.tasks.byId.size, lengths]));
