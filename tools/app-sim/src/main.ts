// Usage: see README.md.
import { parseArgs } from 'node:util';
import { prepareSqlite } from '@lolraft/tool-process-kit';
import { ACTIONS } from './actions.js';
import { FAULTS } from './run.js';
import { simulate } from './simulate.js';

const { values } = parseArgs({
  options: { seeds: { type: 'string', default: '1..200' }, fault: { type: 'string' }, actions: { type: 'string' } },
});
const [first = NaN, last = first] = values.seeds.split('..').map(Number);
const fault = FAULTS.find((each) => each === values.fault);
const actions = values.actions?.split(',');
if (!(first <= last) || fault !== values.fault || actions?.every((name) => Object.hasOwn(ACTIONS, name)) === false) {
  console.error(
    `usage: [--seeds FIRST..LAST] [--fault ${FAULTS.join('|')}] [--actions ${Object.keys(ACTIONS).join()}]`,
  );
  process.exit(2);
}

await prepareSqlite();
let failed = 0;
for (let seed = first; seed <= last; seed++) {
  const inSqlite = seed % 4 === 0;
  const { trace, failure } = await simulate({ seed, inSqlite, fault, actions });
  if (first === last) console.log(trace.join('\n'), failure ?? '');
  if (failure === undefined) continue;
  failed++;
  console.log(`FAILED seed ${seed}, in ${inSqlite ? 'SQLite' : 'memory'}: ${failure.message}`);
}
console.log(`${last - first + 1 - failed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
