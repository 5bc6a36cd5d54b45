'use strict';
// The launcher that the files in each app's bin folder load. It is copied next to the bundles, client.cjs and
// full.cjs, and runs the one that is needed. If the bundles are stale, it runs the compiled modules instead.
const { existsSync, readFileSync, statSync } = require('node:fs');
const path = require('node:path');

/** Exists only in a built checkout. A published package does not need it, because its modules never change. */
const LOCAL = path.join(__dirname, '../local');
/** The bundle of a first `npm start` records no inputs, so it is stale once the compiler has built the app. */
const isLocal = existsSync(LOCAL) || existsSync(path.join(__dirname, '../tsconfig.tsbuildinfo'));
const isServer = process.argv[2] === 'serve';

function readIfExists(file) {
  try {
    return readFileSync(file);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    return undefined;
  }
}

/** Whether a file's modification time and size are unchanged. */
function isUntouched({ name, time, size }, folder) {
  const now = statSync(path.join(folder, name), { throwIfNoEntry: false });
  // Windows rounds the times of a build on Linux to 100 ns.
  return now !== undefined && Math.abs(now.mtimeMs - time) < 0.001 && now.size === size;
}

function hasSameContent(input, folder) {
  if (isUntouched(input, folder)) return true;
  const content = readIfExists(path.join(folder, input.name));
  const { createHash } = require('node:crypto');
  return content !== undefined && createHash('sha1').update(content).digest('hex') === input.digest;
}

/**
 * Whether a bundle's input modules are unchanged. First checks only a few marker files, such as each project's
 * tsbuildinfo. If one has changed, compares every module, because the change may have been to a test.
 */
function isCurrent(bundle, local = LOCAL) {
  const all = (kind, isSame) => {
    // A build in progress may have removed the file.
    const inputs = readIfExists(path.join(local, `${bundle}.${kind}.json`));
    return inputs !== undefined && JSON.parse(inputs).every((input) => isSame(input, local));
  };
  return all('marks', isUntouched) || all('modules', hasSameContent);
}

/** Milliseconds after which a server is assumed to have run most of its startup code. */
const STARTED_MS = 3_000;

/**
 * Built-in modules that every server needs. Node ships them compiled, but V8 rejects that code once a flag has changed,
 * so they are loaded first.
 */
const SERVER_MODULES = ['crypto', 'fs/promises', 'http', 'https', 'os', 'perf_hooks', 'timers/promises', 'zlib'];

/**
 * With a small heap, V8 runs a full mark after every few MiB of buffers, several times a second under load. This flag
 * lets the heap triple first.
 */
const HEAP_FLAG = '--heap-growing-percent=200';

/**
 * V8 fully optimizes a function only after it has run for a long time, which takes minutes on a lightly loaded server.
 * Set after startup, so that code that runs once is not optimized. V8 prints an error for a flag that it lacks.
 */
function optimizerFlags(major = Number.parseInt(process.versions.node, 10)) {
  return major === 26 ? '--invocation-count-for-maglev=50 --invocation-count-for-turbofan=300' : undefined;
}

/** Runs a server with tuned V8 flags. */
function runServer(run) {
  for (const name of SERVER_MODULES) require(`node:${name}`);
  const { setFlagsFromString } = require('node:v8');
  setFlagsFromString(HEAP_FLAG);
  const running = run();
  const flags = optimizerFlags();
  if (flags !== undefined) setTimeout(setFlagsFromString, STARTED_MS, flags).unref();
  return running;
}

/** Runs the command line of this process. */
async function start() {
  // Coverage is counted by module.
  const isUsed = (bundle) => process.env.NODE_V8_COVERAGE === undefined && (!isLocal || isCurrent(bundle));
  // A server does not need the client bundle.
  if (!isServer && isUsed('client') && (await require('./client.cjs').runClient())) return;
  const runFull = () => (isUsed('full') ? require('./full.cjs').runFull() : import('../src/main.js'));
  await (isServer ? runServer(runFull) : runFull());
}

module.exports = Object.assign(start, { isCurrent });
