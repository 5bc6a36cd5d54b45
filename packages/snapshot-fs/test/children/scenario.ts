// Runs the scenario, prints each acknowledgement synchronously, and is killed before the nth system call.
import { writeSync } from 'node:fs';
import { nodeFileSystem } from '../../src/file-system.js';
import { watched } from '../support/faults.js';
import { storeOf, runScenario } from '../support/scenario.js';

const [folder = '', killBefore = ''] = process.argv.slice(2);
let calls = 0;
const fs = watched(nodeFileSystem, () => {
  if (++calls === Number(killBefore)) process.kill(process.pid, 'SIGKILL');
});
const store = storeOf(folder, fs);
await runScenario(store, (milestone) => void writeSync(1, `${milestone}\n`));
await store.close();
