import nodeCrypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { AppTestError } from './errors.js';

/** Functions of one object that a command must not call. */
interface Forbidden {
  /** Read at each use, because fake timers replace globals. */
  readonly owner: () => object;
  readonly prefix: string;
  readonly names: readonly string[];
  readonly advice: string;
}

type AnyFunction = (...parameters: unknown[]) => unknown;

const USE_NOW = 'take the date from `now` of the context, or from the input';
const USE_RANDOM = 'use `random()` or `uuid()` of the context, or pass the value in the input';
const USE_AFTER = 'use `after()` or `at()` of the context';
const TIMERS = ['setTimeout', 'setInterval', 'setImmediate'];
const RANDOM = ['randomUUID', 'randomBytes', 'randomInt', 'randomFill', 'randomFillSync'];

/** Functions of these modules can be imported by name. */
const IN_MODULES: readonly Forbidden[] = [
  { owner: () => nodeCrypto, prefix: 'crypto.', names: RANDOM, advice: USE_RANDOM },
  { owner: () => timers, prefix: '', names: TIMERS, advice: USE_AFTER },
  { owner: () => timerPromises, prefix: '', names: TIMERS, advice: USE_AFTER },
  { owner: () => process, prefix: 'process.', names: ['hrtime', 'uptime'], advice: USE_NOW },
];

const FORBIDDEN: readonly Forbidden[] = [
  { owner: () => process.hrtime, prefix: 'process.hrtime.', names: ['bigint'], advice: USE_NOW },
  ...IN_MODULES,
  { owner: () => Date, prefix: 'Date.', names: ['now'], advice: USE_NOW },
  { owner: () => performance, prefix: 'performance.', names: ['now'], advice: USE_NOW },
  { owner: () => Math, prefix: 'Math.', names: ['random'], advice: USE_RANDOM },
  // `getRandomValues` of node:crypto calls this one.
  {
    owner: () => nodeCrypto.webcrypto,
    prefix: 'crypto.',
    names: ['randomUUID', 'getRandomValues'],
    advice: USE_RANDOM,
  },
  { owner: () => globalThis, prefix: '', names: [...TIMERS, 'queueMicrotask'], advice: USE_AFTER },
  { owner: () => globalThis, prefix: '', names: ['fetch'], advice: 'emit an effect, and fetch in its handler' },
];

const STACK_FRAMES = 30;

/** The guarded call that is under way. */
let active: { readonly subject: string; readonly report: (error: AppTestError) => void } | undefined;

/**
 * Runs code that must be deterministic. Forbidden functions throw meanwhile, so all nodes still get the same result.
 * @param subject Names the code, such as `the command add`.
 * @param report Also receives the error, because the code may catch it.
 */
export function guard<T>(subject: string, report: (error: AppTestError) => void, run: () => T): T {
  const outer = active;
  const undo = outer === undefined ? [...trapFunctions(FORBIDDEN), ...trapDate()] : [];
  active = { subject, report };
  try {
    return run();
  } finally {
    active = outer;
    for (const restore of undo.reverse()) restore();
  }
}

/** Returns the function that restores the property. */
function replace(owner: object, name: string, value: unknown): () => void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  if (before?.writable === true) {
    // An assignment takes a fraction of the time of `defineProperty`.
    const properties = owner as Record<string, unknown>;
    properties[name] = value;
    return () => void (properties[name] = before.value);
  }
  Reflect.defineProperty(owner, name, { value, configurable: true, writable: true });
  return () => (before ? Reflect.defineProperty(owner, name, before) : Reflect.deleteProperty(owner, name));
}

function trapFunctions(list: readonly Forbidden[]): (() => void)[] {
  const undo: (() => void)[] = [];
  for (const { owner, prefix, names, advice } of list) {
    const object = owner() as Record<string, unknown>;
    for (const name of names) {
      const original = object[name];
      if (typeof original !== 'function') continue;
      undo.push(replace(object, name, trapOf(original as AnyFunction, prefix + name, advice)));
    }
  }
  return undo;
}

function trapOf(original: AnyFunction, name: string, advice: string): AnyFunction {
  const apply = (target: AnyFunction, self: unknown, parameters: unknown[]): unknown => {
    refuse(`${name}()`, advice, apply);
    return Reflect.apply(target, self, parameters);
  };
  return new Proxy(original, { apply });
}

/** `new Date(value)` is allowed. */
function trapDate(): (() => void)[] {
  const apply = (target: DateConstructor): string => {
    refuse('Date()', USE_NOW, apply);
    return target();
  };
  const construct = (target: DateConstructor, parameters: unknown[], subclass: unknown): object => {
    if (parameters.length === 0) refuse('new Date()', USE_NOW, construct);
    return Reflect.construct(target, parameters, subclass === trap ? target : (subclass as AnyFunction)) as object;
  };
  const trap: DateConstructor = new Proxy(Date, { apply, construct });
  // Libraries recognize dates by `value.constructor === Date`.
  const undo = Date.prototype.constructor === Date ? [replace(Date.prototype, 'constructor', trap)] : [];
  return [...undo, replace(globalThis, 'Date', trap)];
}

/** Throws during a guarded call. The stack of the error begins at the caller of `trap`. */
function refuse(call: string, advice: string, trap: (...parameters: never) => unknown): void {
  const current = active;
  if (current === undefined) return;
  const { stackTraceLimit } = Error;
  // A test runner that maps stacks to source files may read the clock.
  active = undefined;
  Error.stackTraceLimit = STACK_FRAMES;
  try {
    const trace = new Error();
    Error.captureStackTrace(trace, trap);
    const frames = (trace.stack ?? '').split('\n').slice(1);
    // The console of a test runner reads the clock, which changes no result.
    if (frames.some((frame) => /^\s*at (\w*Console|console)\.|\(node:internal\/console\//.test(frame))) return;
    const message =
      `${current.subject} used ${call} at ${callerIn(frames)}. ` +
      `Each node runs it, also after a restart, and must get the same result: ${advice}`;
    const error = new AppTestError('NONDETERMINISTIC', message);
    error.stack = [`${error.name}: ${message}`, ...frames].join('\n');
    current.report(error);
    throw error;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    active = current;
  }
}

/** The file, line and column of the app's code. If a library made the call: where the app called that library. */
function callerIn(frames: readonly string[]): string {
  const locations = frames
    .flatMap((frame) => /^\s*at (?:.*? \()?(.+:\d+:\d+)\)?$/.exec(frame)?.[1] ?? [])
    .filter((location) => !location.startsWith('node:'))
    .map((location) => (location.startsWith('file:') ? fileURLToPath(location) : location));
  // The first lol frame and all frames after it are callers of the app's code.
  const end = locations.findIndex((location) => LOL_FRAME.test(location));
  const own = end < 0 ? locations : locations.slice(0, end);
  return own.find((location) => !/[\\/]node_modules[\\/]/.test(location)) ?? locations[0] ?? 'an unknown line';
}

const LOL_FRAME = /(@lolraft|packages)[\\/](app|lolraft)[\\/](dist[\\/])?src[\\/]|node_modules[\\/]lolraft[\\/]/;

// A named import from a built-in module changes only through `syncBuiltinESMExports`. That call also permanently
// copies any mocks that a test has installed, so it is made once, here. The traps do nothing outside of `guard`.
const restoreModules = trapFunctions(IN_MODULES);
syncBuiltinESMExports();
for (const restore of restoreModules) restore();
