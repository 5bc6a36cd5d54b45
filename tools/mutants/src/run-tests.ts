// A process that runs test files, up to the first failure. Its arguments are the timeout of a test in milliseconds, the
// full title of the only test to run or '' for all, and the files. It writes one JSON line per event to file
// descriptor 3, so that the parent knows which test is running.
import { once } from 'node:events';
import { writeSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import Mocha from 'mocha';
import type { TestEvent } from './test-run.js';

const EVENTS = 3;

function emit(event: TestEvent): void {
  writeSync(EVENTS, `${JSON.stringify(event)}\n`);
}

// As in `.mocharc.cjs`, an unhandled rejection fails the current test.
process.on('unhandledRejection', (reason) => {
  throw reason;
});

class Silent extends Mocha.reporters.Base {}

const guard = new Worker(new URL('./guard.js', import.meta.url));
// Wait for the watchdog now: a worker cannot start while the main event loop is blocked.
await once(guard, 'message');
guard.unref();

const [timeout, title = '', ...files] = process.argv.slice(2);
const mocha = new Mocha({ bail: true, timeout: Number(timeout), reporter: Silent });
if (title !== '') mocha.grep(new RegExp(`^${RegExp.escape(title)}$`));
for (const file of files) mocha.addFile(file);
await mocha.loadFilesAsync();
emit({ type: 'loaded' });
const runner = mocha.run((failures) => {
  emit({ type: 'end' });
  process.exit(failures === 0 ? 0 : 1);
});
runner.on('test', (test) => {
  emit({ type: 'begin', file: test.file ?? '', title: test.fullTitle() });
});
runner.on('fail', (test, error: Error & { code?: string }) => {
  emit({
    type: 'fail',
    file: test.file ?? '',
    title: test.fullTitle(),
    timedOut: error.code === 'ERR_MOCHA_TIMEOUT',
    message: error.message,
  });
});
