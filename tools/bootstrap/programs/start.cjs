'use strict';
// What the files in apps/*/bin load. It is put beside the bundles of its program, client.cjs and whole.cjs, and runs the one that is
// needed; or the modules as they are compiled, if the bundles were made of others.
const { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const nodeModule = require('node:module');
const path = require('node:path');

/** Only where the program is compiled: what is published has no such folder, and nobody changes its modules. */
const LOCAL = path.join(__dirname, '../local');
const isLocal = existsSync(LOCAL);

function readIfThere(file, absent = ['ENOENT']) {
  try {
    return readFileSync(file);
  } catch (error) {
    if (!absent.includes(error.code)) throw error;
    return undefined;
  }
}

/** Whether a file is as it was, by its time and size. */
function isUntouched({ name, time, size }, folder) {
  const now = statSync(path.join(folder, name), { throwIfNoEntry: false });
  return now !== undefined && now.mtimeMs === time && now.size === size;
}

function hasSameContent(input, folder) {
  if (isUntouched(input, folder)) return true;
  const content = readIfThere(path.join(folder, input.name));
  const { createHash } = require('node:crypto');
  return content !== undefined && createHash('sha1').update(content).digest('hex') === input.digest;
}

/**
 * Whether the modules that a bundle was made of are still the same. The compiler leaves a mark in each project that it has compiled, so
 * that there are few files to look at. If one of these has changed, each module tells: it may have been a test.
 */
function isCurrent(bundle, local = LOCAL) {
  const all = (kind, isSame) => {
    // A build that goes on has taken them away.
    const inputs = readIfThere(path.join(local, `${bundle}.${kind}.json`));
    return inputs !== undefined && JSON.parse(inputs).every((input) => isSame(input, local));
  };
  return all('marks', isUntouched) || all('modules', hasSameContent);
}

/** Milliseconds until a node has started, and has run most of what it needs for that. */
const STARTED_MS = 3_000;

/**
 * Writes down the code that V8 has made of a script: at the end of a command, when it knows the functions that this one needs. A node may never come
 * to its end, and V8 forgets after a while what ran only at the start, so there it is done before.
 */
function keepCode(script, cache) {
  let isKept = false;
  const keep = () => {
    if (isKept) return;
    isKept = true;
    const part = `${cache}.${process.pid}`;
    try {
      writeFileSync(part, script.createCachedData());
      renameSync(part, cache);
    } catch {
      // Somebody else's checkout, or a build has just removed the folder: it only takes longer the next time.
    }
  };
  setTimeout(keep, STARTED_MS).unref();
  process.once('exit', (code) => {
    // One that has failed knows few of them, and what it kept would stay.
    if (code === 0) keep();
  });
}

/**
 * A folder for compiled code that only this user can write; undefined if there is none. Node's default is in the
 * shared temporary folder, in which another user could plant code.
 */
function cacheFolder() {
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

/** Loads a bundle with the code that V8 has made of it before. Newer versions of Node keep that by themselves. */
function load(bundle) {
  const file = path.join(__dirname, bundle);
  if (nodeModule.enableCompileCache !== undefined) {
    const folder = cacheFolder();
    if (folder !== undefined) nodeModule.enableCompileCache(folder);
    // Node writes it when the process ends, which a node may never do in order.
    setTimeout(() => nodeModule.flushCompileCache?.(), STARTED_MS).unref();
    return require(file);
  }
  // Only what is required can be mapped to its sources.
  if (!isLocal || process.sourceMapsEnabled) return require(file);
  const vm = require('node:vm');
  const [, , command = ''] = process.argv;
  // V8 would take the code of another bundle that is as long.
  const key = [bundle, statSync(file).mtimeMs, process.version, /^[a-z-]+$/.test(command) ? command : ''];
  const cache = path.join(LOCAL, key.join('-'));
  // A node keeps its files from other users.
  const cachedData = readIfThere(cache, ['ENOENT', 'EACCES']);
  // A bundle is ASCII, which Node need not look at that way.
  const script = new vm.Script(nodeModule.wrap(readFileSync(file, 'latin1')), {
    ...{ filename: file, importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER },
    ...(cachedData === undefined ? undefined : { cachedData }),
  });
  if (cachedData === undefined || script.cachedDataRejected) keepCode(script, cache);
  const loaded = { exports: {} };
  script.runInThisContext()(loaded.exports, nodeModule.createRequire(file), loaded, file, __dirname);
  return loaded.exports;
}

/** Modules of Node that every server needs. Node has their code compiled already, but V8 takes it only with the flags that it was made with. */
const SERVER_MODULES = ['crypto', 'fs/promises', 'http', 'https', 'os', 'perf_hooks', 'timers/promises', 'zlib'];

/**
 * V8 marks the whole heap whenever some MiB of buffers were made, if the heap is small: several times in a second under load. The heap may
 * triple first.
 */
const HEAP_FLAG = '--heap-growing-percent=200';

/**
 * Node 20 optimizes a function only after it has run for long, which a node that has little to do takes minutes for. Newer versions have a
 * compiler between the two. Not while it starts: then this would optimize much that runs only once.
 */
const BUDGET_FLAG = '--interrupt-budget=20000';

/** Runs a server with the flags of V8 that suit it. @param run loads its bundle at once. */
function runServer(run) {
  for (const name of SERVER_MODULES) require(`node:${name}`);
  const { setFlagsFromString } = require('node:v8');
  // Before the bundle: V8 takes back only code that it has made with the same flags.
  setFlagsFromString(HEAP_FLAG);
  const running = run();
  // So after the code is kept, whose timer was set first.
  if (process.versions.node.startsWith('20.')) setTimeout(setFlagsFromString, STARTED_MS, BUDGET_FLAG).unref();
  return running;
}

/** Runs the command line of this process. */
async function start() {
  const isServer = process.argv[2] === 'serve';
  // Coverage is counted by module.
  const isUsed = (bundle) => process.env.NODE_V8_COVERAGE === undefined && (!isLocal || isCurrent(bundle));
  // A node would load the client for nothing.
  if (!isServer && isUsed('client') && (await load('client.cjs').runClient())) return;
  const runWhole = () => (isUsed('whole') ? load('whole.cjs').runWhole() : import('../src/main.js'));
  await (isServer ? runServer(runWhole) : runWhole());
}

module.exports = Object.assign(start, { isCurrent });
