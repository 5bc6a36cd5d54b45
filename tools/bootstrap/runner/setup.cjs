// Loaded before the tests in each test process.

// Source maps make stack traces name the .ts files. Using Node's flag would make mocha spawn a second process.
process.setSourceMapsEnabled(true);

// An unhandled rejection ends a Node process, but mocha ignores it. This makes it fail the current test.
function fail(reason) {
  throw reason;
}

// lol's own calls must cause no warning about an option or an app. A test that expects one replaces `console.warn`.
const warnings = [];
const { warn } = console;
console.warn = (...args) => {
  if (typeof args[0] === 'string' && /^lol: .* (has no option|ignores the app's) /.test(args[0]))
    warnings.push(new Error(args[0]).stack);
  warn(...args);
};

// Property tests use a fixed seed, so that no run fails by chance. test.mjs turns `fresh` into a number.
const { LOL_SEED: seed = '1' } = process.env;

exports.mochaHooks = {
  async beforeAll() {
    const [{ config }, { configureGlobal }] = await Promise.all([import('chai'), import('fast-check')]);
    configureGlobal({ seed: Number(seed) });
    // The proxy catches misspelt assertions but makes each five times slower. Compiled tests do not need it.
    config.useProxy = !this.test.parent.suites.every(({ file }) => file.endsWith('.js'));
    process.on('unhandledRejection', fail);
  },
  afterAll() {
    if (warnings.length > 0) throw new Error(`unexpected warnings:\n${warnings.join('\n')}`);
  },
  // Adds the active resources to a timeout error, because they cannot be inspected later.
  afterEach() {
    const { err } = this.currentTest;
    if (/^Timeout of /.test(err?.message))
      err.stack += `\n    still open: ${process.getActiveResourcesInfo().join(', ')}`;
  },
};
