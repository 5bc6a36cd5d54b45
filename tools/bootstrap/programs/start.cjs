'use strict';
// The launcher that the files in each app's bin folder load. It is copied next to the bundles, client.cjs and
// full.cjs, and runs the one that is needed. If the bundles are stale, it runs the compiled modules instead.
const {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} = require('node:fs');
const nodeModule = require('node:module');
const path = require('node:path');

/** Exists only in a built checkout. A published package does not need it, because its modules never change. */
const LOCAL = path.join(__dirname, '../local');
/** The bundle of a first `npm start` records no inputs, so it is stale once the compiler has built the app. */
const isLocal = existsSync(LOCAL) || existsSync(path.join(__dirname, '../tsconfig.tsbuildinfo'));
const isServer = process.argv[2] === 'serve';

function readIfExists(file, absent = ['ENOENT']) {
  try {
    return readFileSync(file);
  } catch (error) {
    if (!absent.includes(error.code)) throw error;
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

const DIGEST_BYTES = 20;

function sha1(...parts) {
  const hash = require('node:crypto').createHash('sha1');
  for (const part of parts) hash.update(part);
  return hash.digest();
}

/**
 * Changes with each write of the file, and costs less than a digest of its megabytes. npm gives all files one
 * modification time, but it cannot set the change time.
 */
function stampOf(file) {
  const { size, mtimeMs, ctimeMs } = statSync(file);
  return `${size} ${mtimeMs} ${ctimeMs}`;
}

/** A cache file begins with this. V8 would accept damaged code, and that of any other source of the same length. */
function digestOf(stamp, code) {
  return sha1(process.version, process.arch, stamp, code);
}

/** Undefined unless the file has the intact code of the bundle with this stamp. */
function readCodeCache(cache, stamp) {
  // A cache that a server wrote is not readable by other users.
  const bytes = readIfExists(cache, ['ENOENT', 'EACCES']);
  const code = bytes?.subarray(DIGEST_BYTES);
  return bytes?.subarray(0, DIGEST_BYTES).equals(digestOf(stamp, code)) ? code : undefined;
}

/**
 * Saves V8's code cache for a script. A command saves it on exit, when all functions that it needs are compiled. A
 * server saves it after startup, because it may never exit cleanly and V8 eventually discards code that ran only once.
 */
function saveCodeCache(script, cache, stamp) {
  let isKept = false;
  const keep = () => {
    if (isKept) return;
    isKept = true;
    const part = `${cache}.${process.pid}`;
    try {
      const code = script.createCachedData();
      writeFileSync(part, Buffer.concat([digestOf(stamp, code), code]), { mode: 0o644 });
      renameSync(part, cache);
    } catch {
      // The disk is full, or a build has just removed the folder. The next start is only slower.
    }
  };
  setTimeout(keep, STARTED_MS).unref();
  process.once('exit', (code) => {
    // A failed command has compiled few functions, as has `serve --check-config`. That cache would never be replaced.
    if (code === 0 && !isServer) keep();
  });
}

/**
 * A folder for compiled code that only this user can write; undefined if there is none. Node's default is in the
 * shared temporary folder, in which another user could plant code.
 */
function userCacheFolder() {
  const { XDG_CACHE_HOME, LOCALAPPDATA, HOME } = process.env;
  const base = XDG_CACHE_HOME || LOCALAPPDATA || (HOME && path.join(HOME, '.cache'));
  if (!base || !path.isAbsolute(base)) return undefined;
  const folder = path.join(base, 'lolraft');
  // Under sudo, HOME may be another user's. Windows has no such owners, and its folder is private.
  const isOwn = (name) => {
    const found = statSync(name, { throwIfNoEntry: false });
    return found === undefined || !process.getuid || (found.uid === process.getuid() && (found.mode & 0o022) === 0);
  };
  try {
    if (![path.dirname(base), base].every(isOwn)) return undefined;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return isOwn(folder) ? folder : undefined;
  } catch {
    // A service may have no home, or one that it cannot write. Its start only takes longer.
    return undefined;
  }
}

/** A checkout keeps its compiled code beside its bundles, unless it is read-only. */
function cacheFolder() {
  try {
    accessSync(LOCAL, constants.W_OK);
    return LOCAL;
  } catch {
    // An installed package has no such folder.
    return userCacheFolder();
  }
}

/** Loads a bundle with V8's code cache. Node's own cache lacks the functions that are compiled at their first call. */
function load(bundle) {
  const file = path.join(__dirname, bundle);
  // Source maps work only for files loaded with `require`.
  const folder = process.sourceMapsEnabled || process.env.NODE_DISABLE_COMPILE_CACHE ? undefined : cacheFolder();
  if (folder === undefined) return require(file);
  const vm = require('node:vm');
  const [, , command = ''] = process.argv;
  // An upgrade of the package keeps this name, so it replaces the file.
  const key = [bundle, sha1(file).toString('hex', 0, 8), process.version, /^[a-z-]+$/.test(command) ? command : ''];
  const cache = path.join(folder, key.join('-'));
  const stamp = stampOf(file);
  const cachedData = readCodeCache(cache, stamp);
  // A bundle is ASCII, so latin1 saves the UTF-8 decoding.
  const script = new vm.Script(nodeModule.wrap(readFileSync(file, 'latin1')), {
    filename: file,
    importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
    cachedData,
  });
  if (cachedData === undefined || script.cachedDataRejected) saveCodeCache(script, cache, stamp);
  const loaded = { exports: {} };
  script.runInThisContext()(loaded.exports, nodeModule.createRequire(file), loaded, file, __dirname);
  return loaded.exports;
}

/**
 * Built-in modules that every server needs. Loaded before any V8 flag changes, which would invalidate their code
 * cache.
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
  if (major === 20) return '--interrupt-budget=20000';
  return major >= 22 && major <= 26
    ? '--invocation-count-for-maglev=50 --invocation-count-for-turbofan=300'
    : undefined;
}

/** Runs a server with tuned V8 flags. @param run must load its bundle synchronously. */
function runServer(run) {
  for (const name of SERVER_MODULES) require(`node:${name}`);
  const { setFlagsFromString } = require('node:v8');
  // Set the flag before loading the bundle: V8 accepts only a code cache made with the same flags.
  setFlagsFromString(HEAP_FLAG);
  const running = run();
  // Fires after the code cache is saved, because that timer was set first.
  const flags = optimizerFlags();
  if (flags !== undefined) setTimeout(setFlagsFromString, STARTED_MS, flags).unref();
  return running;
}

/** Runs the command line of this process. */
async function start() {
  // Coverage is counted by module.
  const isUsed = (bundle) => process.env.NODE_V8_COVERAGE === undefined && (!isLocal || isCurrent(bundle));
  // A server does not need the client bundle.
  if (!isServer && isUsed('client') && (await load('client.cjs').runClient())) return;
  const runFull = () => (isUsed('full') ? load('full.cjs').runFull() : import('../src/main.js'));
  await (isServer ? runServer(runFull) : runFull());
}

module.exports = Object.assign(start, { isCurrent });
