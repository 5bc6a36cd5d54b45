import type { LoadResult } from '../load/closed-loop.js';
import type { Workload } from '../load/workload.js';
import type { TargetName } from '../options.js';
import type { TimeWindow } from '../profile/window.js';

/** The input of the load generator's process. */
export interface Job {
  readonly target: TargetName;
  /** The leader first. */
  readonly addresses: readonly string[];
  readonly connections: number;
  readonly workload: Workload;
  /** The folder of the user's compiled module, if that makes the requests. */
  readonly compiled: string | undefined;
}

/** A message from the worker: the window's start or end, the result, or an error. */
export type WorkerMessage =
  | { readonly type: 'begin' }
  | { readonly type: 'end' }
  | {
      readonly type: 'result';
      readonly result: LoadResult;
      readonly window: TimeWindow;
      /** Seconds of CPU within the window. */
      readonly cpu: number;
      /** Bytes of resident memory at its end. */
      readonly rss: number;
    }
  | { readonly type: 'failed'; readonly message: string };
