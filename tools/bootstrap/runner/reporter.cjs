// Mocha's spec output. With the option `events=FD`, it also writes a line of JSON to that descriptor when a file
// begins, and one with its result and times when it ends.
const fs = require('node:fs');
const Mocha = require('mocha');

const { EVENT_SUITE_BEGIN, EVENT_TEST_BEGIN, EVENT_TEST_PASS, EVENT_TEST_FAIL, EVENT_TEST_PENDING } =
  Mocha.Runner.constants;

/** Node's default stack trace limit. */
const STACK_LINES = 10;

/** How long a process may need to end after its tests, in milliseconds. */
const END_TIMEOUT = 30_000;

/** CPU seconds of this process and, on Linux, of its exited children. */
function processorSeconds() {
  const { user, system } = process.cpuUsage();
  const own = (user + system) / 1e6;
  if (process.platform !== 'linux') return own;
  // See proc_pid_stat(5): fields 16 and 17, at 100 ticks per second. The process name before them may contain spaces.
  const fields = fs.readFileSync('/proc/self/stat', 'utf8').split(') ').pop().split(' ');
  return own + (Number(fields[13]) + Number(fields[14])) / 100;
}

module.exports = class extends Mocha.reporters.Spec {
  #events;
  #endTimeout;
  /** The result of the running file so far, and the clocks when it began. */
  #current;

  constructor(runner, options) {
    super(runner, options);
    this.#events = options.reporterOption?.events;
    this.#endTimeout = Number(options.reporterOption?.endTimeout ?? END_TIMEOUT);
    // Mocha sets an unlimited stack depth. That makes errors four times as costly, and simulated clusters create very
    // many.
    Error.stackTraceLimit = STACK_LINES;
    runner.on(EVENT_SUITE_BEGIN, (suite) => suite.root || this.#resultOf(suite));
    runner.on(EVENT_TEST_BEGIN, (test) => this.#resultOf(test));
    runner.on(EVENT_TEST_PASS, (test) => this.#resultOf(test).passed++);
    runner.on(EVENT_TEST_PENDING, (test) => this.#resultOf(test).skipped++);
    // A failing hook arrives here too.
    runner.on(EVENT_TEST_FAIL, (test, error) => {
      this.#resultOf(test).failures.push({ title: test.fullTitle(), message: String(error?.message ?? error) });
    });
  }

  #emit(event) {
    if (this.#events !== undefined) fs.writeSync(Number(this.#events), `${JSON.stringify(event)}\n`);
  }

  /** The result of the file of a suite or test. A root hook or an uncaught error may have no file. */
  #resultOf({ file }) {
    if (this.#current === undefined || (file && file !== this.#current.result.file)) {
      this.#endFile();
      const result = { file, passed: 0, skipped: 0, failures: [] };
      this.#current = { result, uptime: process.uptime(), processor: processorSeconds() };
      this.#emit({ type: 'begin', file });
    }
    return this.#current.result;
  }

  #endFile() {
    if (this.#current === undefined) return;
    const { result, uptime, processor } = this.#current;
    const times = { seconds: process.uptime() - uptime, processorSeconds: processorSeconds() - processor };
    this.#emit({ type: 'end', ...result, ...times });
  }

  // Mocha calls this when all tests have run.
  done(failures, exit) {
    this.#endFile();
    this.#emit({ type: 'done' });
    exit(failures);
    // A handle or process that a test leaked would keep this process, and so the test run, alive forever.
    setTimeout(() => {
      console.error(`left running after the tests: ${process.getActiveResourcesInfo().join(', ')}`);
      // Mocha's own listener sets the exit code to its count of failures.
      process.on('exit', () => (process.exitCode = 1));
      process.exit();
    }, this.#endTimeout).unref();
  }
};
