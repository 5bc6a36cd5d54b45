import type { ReadSet } from './read-set.js';

/**
 * Runs `work`, and records whether it reads the clock through the global `Date`. The source text of a query does not
 * show that for its helper functions.
 */
export function observeDate<T>(reads: ReadSet, work: () => T): T {
  const original = Date;
  const observed = new Proxy(original, {
    apply(target) {
      reads.now();
      return target();
    },
    construct(target, values, newTarget): object {
      if (values.length === 0) reads.now();
      return Reflect.construct(target, values, newTarget === observed ? target : newTarget) as object;
    },
    get(target, name): unknown {
      if (name === 'now') reads.now();
      return Reflect.get(target, name);
    },
  });
  // Fake timers replace the global, but not this.
  const { constructor } = original.prototype;
  // A program may have frozen the globals.
  if (!setDate(observed, observed)) reads.now();
  try {
    return work();
  } finally {
    setDate(original, constructor);
  }
}

/** Keeps `date.constructor === Date` true. */
function setDate(value: DateConstructor, constructor: unknown): boolean {
  return Reflect.set(value.prototype, 'constructor', constructor) && Reflect.set(globalThis, 'Date', value);
}
