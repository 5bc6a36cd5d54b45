// A watchdog thread for the tests of a mutant, which may loop or allocate forever. Kills the process and its children
// if the parent has exited or memory use is too high.
import { writeSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';

const PERIOD_MS = 500;
const MAX_RSS_BYTES = 3 * 1024 ** 3;
const STDERR = 2;

const parent = process.ppid;

setInterval(() => {
  const tooMuch = process.memoryUsage.rss() > MAX_RSS_BYTES;
  if (!tooMuch && process.ppid === parent) return;
  if (tooMuch) writeSync(STDERR, `more than ${MAX_RSS_BYTES} bytes of memory`);
  // This process leads its own process group: see `runProcess`.
  process.kill(-process.pid, 'SIGKILL');
}, PERIOD_MS);
parentPort?.postMessage('on guard');
