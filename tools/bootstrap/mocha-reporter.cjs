// Mocha's spec output, and a summary in reports/mocha.json of the project folder for sum-tests.mjs.
const fs = require('node:fs');
const path = require('node:path');
const Mocha = require('mocha');

const { EVENT_TEST_PASS, EVENT_TEST_FAIL, EVENT_TEST_PENDING } = Mocha.Runner.constants;

/** CPU seconds of this process and its exited children. */
function processorSeconds() {
  const { user, system } = process.cpuUsage();
  const own = (user + system) / 1e6;
  try {
    // See proc_pid_stat(5): fields 16 and 17, at 100 ticks per second. The process name before them may contain
    // spaces.
    const fields = fs.readFileSync('/proc/self/stat', 'utf8').split(') ').pop().split(' ');
    return own + (Number(fields[13]) + Number(fields[14])) / 100;
  } catch {
    return own;
  }
}

/** Node's default stack trace limit. */
const STACK_LINES = 10;

/** How long a process may need to end after its tests, in milliseconds. */
const END_TIMEOUT = 30_000;

/** The ids of all descendants of a process. */
function descendants(pid) {
  let children;
  try {
    children = fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(/\s+/).filter(Boolean);
  } catch {
    return []; // The process has exited, or this is not Linux.
  }
  return children.flatMap((child) => [Number(child), ...descendants(child)]);
}

module.exports = class SpecAndSummary extends Mocha.reporters.Spec {
  constructor(runner, options) {
    super(runner, options);
    // Mocha sets an unlimited stack depth. That makes errors four times as costly, and simulated clusters create very
    // many.
    Error.stackTraceLimit = STACK_LINES;
    this.summary = { passed: 0, failed: 0, skipped: 0, failures: [] };
    runner.on(EVENT_TEST_PASS, () => {
      this.summary.passed += 1;
    });
    runner.on(EVENT_TEST_PENDING, () => {
      this.summary.skipped += 1;
    });
    // A failing hook arrives here too.
    runner.on(EVENT_TEST_FAIL, (test, error) => {
      this.summary.failed += 1;
      this.summary.failures.push({ title: test.fullTitle(), message: String(error?.message ?? error) });
    });
  }

  // Mocha calls this when all tests have run.
  done(failures, exit) {
    this.summary.processorSeconds = Math.round(processorSeconds());
    this.write();
    exit(failures);
    // A handle or process that a test leaked would keep this process, and so the test run, alive forever.
    setTimeout(() => {
      const message = `left running after the tests: ${process.getActiveResourcesInfo().join(', ')}`;
      console.error(message);
      this.summary.failed += 1;
      this.summary.failures.push({ title: 'ends when its tests have ended', message });
      this.write();
      for (const pid of descendants(process.pid)) {
        try {
          process.kill(pid, 'SIGKILL');
        } catch {
          // The process has already exited.
        }
      }
      process.exit(1);
    }, END_TIMEOUT).unref();
  }

  write() {
    const folder = path.resolve('reports');
    fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(path.join(folder, 'mocha.json'), `${JSON.stringify(this.summary, null, 2)}\n`);
  }
};
