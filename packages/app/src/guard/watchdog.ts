import { existsSync, openSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';
import { errorMessage } from '../errors.js';
import { HeapBudget } from './heap-budget.js';
import { oldSpaceBytes } from './heap-size.js';
import {
  CAUSES,
  CELL,
  endProcess,
  type Peers,
  printCall,
  recordCall,
  runWatchdog,
  type Subject,
  type ThreadData,
  type WatchedCall,
} from './watchdog-thread.js';

/** @limit Milliseconds beyond its time limit after which a call that does not return ends the process. */
export const STUCK_GRACE = 5_000;

/** The part of its memory limit by which a process may grow during one call before the other members are notified. */
const GROWTH_SHARE = 0.25;
const THREAD_FOLDER = '/proc/thread-self';
/** Milliseconds after which a failed thread is replaced. */
const RESTART_DELAY = 1_000;
/** The most milliseconds for which the end of a call waits while the thread writes its record. */
const RECORD_TIMEOUT = 100;
const MIB = 1024 * 1024;
/** Bytes that V8 collects in a small part of any time limit, and the milliseconds for each further byte. */
const [SMALL_HEAP, COLLECTION_TIME] = [64 * MIB, 2 / MIB];

/** Why a call has to fail. */
export type Excess = 'time' | 'memory';

/**
 * Measures the calls of all apps of this process from another thread: see `runWatchdog`. That thread never runs or
 * stops code of a call. It only writes to shared memory, which the call reads at each use of its state.
 */
export class Watchdog {
  static #instance: Watchdog | undefined;
  readonly #cells = new Int32Array(new SharedArrayBuffer(4 * Object.keys(CELL).length));
  readonly #entry = new Float64Array(new SharedArrayBuffer(16));
  readonly #inspector = process.features.inspector ? process.getBuiltinModule('node:inspector') : undefined;
  #thread: Worker | undefined;
  /** By id: what a new thread must get. */
  readonly #messages = new Map<number, Subject | Peers>();
  readonly #descriptors: { stat?: number; status?: number } = {};
  #failure: string | undefined;
  #ids = 0;
  #serial = 0;
  #call: WatchedCall | undefined;
  /** The heap budget, from the first check after the thread has measured the running call. */
  #heap: HeapBudget | undefined;
  /** `CELL.excess` at the last check. */
  #excess = NaN;

  static get shared(): Watchdog {
    return (Watchdog.#instance ??= new Watchdog());
  }

  /** Why this process has no thread that measures calls, while it has none. */
  static get failure(): string | undefined {
    return Watchdog.#instance === undefined ? undefined : Watchdog.#instance.#failure;
  }

  private constructor() {
    this.#start();
    process.on('exit', () => {
      if (this.#call === undefined) return;
      recordCall(this.#call, 'stuck', printCall);
      printCall(this.#call, 'has ended the process');
    });
  }

  #start(): void {
    try {
      this.#thread = this.#startThread()
        .on('online', () => (this.#failure = undefined))
        .on('error', (error) => this.#replace(error));
      this.#thread.unref();
      for (const message of this.#messages.values()) this.#thread.postMessage(message);
    } catch (error) {
      this.#replace(error);
    }
  }

  #replace(error: unknown): void {
    if (this.#failure === undefined) warn(error);
    this.#failure = errorMessage(error);
    this.#thread = undefined;
    setTimeout(() => this.#start(), RESTART_DELAY).unref();
  }

  #open(file: 'stat' | 'status'): number {
    return (this.#descriptors[file] ??= openSync(`${THREAD_FOLDER}/${file}`, 'r'));
  }

  #startThread(): Worker {
    const workerData: ThreadData = {
      cells: this.#cells,
      entry: this.#entry,
      cell: CELL,
      causes: CAUSES,
      grace: STUCK_GRACE,
      maxGrowth: GROWTH_SHARE * Math.min(oldSpaceBytes(), process.constrainedMemory() || Infinity),
      canInspect: isMainThread && this.#inspector !== undefined,
      statistics: existsSync(THREAD_FOLDER) ? { stat: this.#open('stat'), status: this.#open('status') } : undefined,
    };
    // With `keepNames`, esbuild adds calls of a helper to each function that declares another. This finds its name.
    const sample = (): unknown => {
      const inner = (): number => 0;
      return [inner, inner];
    };
    const helper = /([\w$]+)\(\(\)/.exec(String(sample))?.[1] ?? '__name';
    const parts = [printCall, recordCall, endProcess].map(String).join();
    const source = `const ${helper} = (named) => named; (${String(runWatchdog)})(${parts})`;
    // The flags of the process may preload modules.
    return new Worker(source, { eval: true, workerData, execArgv: [], env: {} });
  }

  newId(): number {
    return ++this.#ids;
  }

  post(message: Subject | Peers): void {
    this.#messages.set(message.id, message);
    this.#thread?.postMessage(message);
  }

  get running(): WatchedCall | undefined {
    return this.#call;
  }

  /** Ends the running call, and starts or continues another. */
  set running(call: WatchedCall | undefined) {
    const cells = this.#cells;
    Atomics.store(cells, CELL.running, 0);
    if (this.#call !== undefined) this.#deleteRecord(this.#call);
    this.#call = this.#heap = undefined;
    if (call === undefined) return;
    cells[CELL.subject] = call.subject.id;
    cells[CELL.input] = call.input;
    // A breakpoint must not fail its call.
    cells[CELL.isDebugged] = call.subject.limit !== Infinity && this.#inspector?.url() !== undefined ? 1 : 0;
    this.#entry[0] = call.index;
    this.#entry[1] = call.checksum ?? -1;
    cells[CELL.latest] = this.#serial = (this.#serial % 2 ** 29) + 1;
    this.#call = call;
    Atomics.store(cells, CELL.running, this.#serial);
    if (cells[CELL.isAsleep] === 0) return;
    Atomics.store(cells, CELL.isAsleep, 0);
    Atomics.notify(cells, CELL.isAsleep);
  }

  /** Deletes a call's record now. The thread would wait for its next tick, and an earlier kill would blame the call. */
  #deleteRecord(ended: WatchedCall): void {
    if (Math.abs(Atomics.load(this.#cells, CELL.recorded)) !== this.#serial) return;
    Atomics.wait(this.#cells, CELL.recorded, -this.#serial, RECORD_TIMEOUT);
    recordCall(ended, undefined, printCall);
  }

  /** The latest notice of the running call. */
  get notice(): (typeof CAUSES)[number] {
    return this.#isMeasured() ? CAUSES[Atomics.load(this.#cells, CELL.notice)] : undefined;
  }

  #isMeasured(): boolean {
    return Atomics.load(this.#cells, CELL.measured) === this.#serial;
  }

  /** Returns why the running call has to fail, at most once for each tick of the thread. The call must then fail. */
  check(): Excess | undefined {
    if (!this.#isMeasured()) return undefined;
    const milliseconds = Atomics.load(this.#cells, CELL.excess);
    if (milliseconds === this.#excess && this.#heap !== undefined) return undefined;
    this.#excess = milliseconds;
    this.#heap ??= new HeapBudget();
    const isLate = milliseconds >= collectionTime(this.#heap.usedBefore);
    if (!isLate && !this.#heap.isExceeded) return undefined;
    Atomics.store(this.#cells, CELL.failed, this.#serial);
    return isLate ? 'time' : 'memory';
  }
}

function warn(error: unknown): void {
  process.emitWarning(`lol cannot limit the time of calls: ${errorMessage(error)}`, { code: 'NO_WATCHDOG' });
}

/** The milliseconds that a call gets beyond its limit, because V8 may collect the whole heap during any call. */
export function collectionTime(heapBytes: number): number {
  return Math.min(Math.max(0, heapBytes - SMALL_HEAP) * COLLECTION_TIME, STUCK_GRACE / 2);
}
