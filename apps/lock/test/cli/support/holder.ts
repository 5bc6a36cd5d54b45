// Runs `sh -c SCRIPT` as `lock run` does, with a lock that needs no cluster. Arguments: the grace, and the script.
// SIGUSR2 loses the lock. The file `events` gets the line `released`.
import { writeFileSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import process from 'node:process';
import { Interruptions } from '../../../src/cli/interruptions.js';
import { runAndRelease } from '../../../src/cli/run-holding.js';
import { FakeLock, OPTIONS } from './fake-lock.js';

const [grace = '', script = ''] = process.argv.slice(2);
const lock = new FakeLock();
process.on('SIGUSR2', () => lock.lose());
lock.release = (): Promise<void> => appendFile('events', 'released\n');
writeFileSync('holder', `${process.pid}\n`);
using interruptions = new Interruptions();
const run = { command: ['sh', '-c', script], grace: Number(grace), options: OPTIONS };
process.exitCode = await runAndRelease(lock, run, interruptions);
