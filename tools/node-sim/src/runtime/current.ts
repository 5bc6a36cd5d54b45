import type { Clock, Timer } from '@lolraft/raft-core';

/** What the replaced globals need of a simulated process. */
export interface Runtime {
  readonly clock: Clock;
  date(): number;
  setImmediate(run: () => void): Timer;
  /** Fails the seed, even if the product catches the returned error. */
  forbid(what: string): Error;
}

/** The process whose code runs. A step of the kernel, with all its microtasks, belongs to one process. */
export const current: { process: Runtime | undefined } = { process: undefined };

export function runtime(): Runtime {
  if (current.process === undefined) throw new Error('this code must run in a simulated process');
  return current.process;
}

/** The running process, which must be of this class. */
export function processAs<P extends Runtime>(kind: new (...parameters: never[]) => P): P {
  if (current.process instanceof kind) return current.process;
  throw new Error(`this code must run in a ${kind.name}`);
}
