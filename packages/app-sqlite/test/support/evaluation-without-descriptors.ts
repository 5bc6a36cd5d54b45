// Evaluates a command that needs a temporary file while no descriptor is free. Prints the results.
import { numbers, ROWS } from './app.js';
import { ChangesReplica } from './changes-replica.js';
import type { Call } from './test-replica.js';
import { leaveFree } from './descriptors.js';

await using test = await ChangesReplica.migrated({ rows: ROWS });
await test.sql(`${numbers(2_000)} INSERT INTO t SELECT i, format('%100d', i) FROM n`);
const large: Call = ['attempt', ["UPDATE t SET v = v || 'x'"]];
leaveFree(0);
const entries = test.evaluate(['sql', 'SELECT 1'], large);
leaveFree(Infinity);
await test.apply(entries);
await test.batch(large);
console.log(JSON.stringify([entries.length, await test.sql('SELECT DISTINCT length(v) FROM t')]));
