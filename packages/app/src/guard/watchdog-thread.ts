// The program of the watchdog's thread. It runs from the source text of these functions, so that a bundle needs no
// further file. They may therefore use nothing but their arguments and globals.
import type { Session } from 'node:inspector';
import type { Incident } from './incidents.js';

/** The positions in the shared memory. */
export const CELL = {
  /** The serial number of the running call, or 0. */
  running: 0,
  /** That of the latest call. */
  latest: 1,
  /** That of the latest call that has exceeded its limit. */
  overdue: 2,
  /** The milliseconds by which it has. */
  excess: 3,
  subject: 4,
  input: 5,
  probe: 6,
  isAsleep: 7,
} as const;

/** The states of a probe. The main thread runs one in the middle of a call, unless that is in native code. */
export const PROBE = { none: 0, sent: 1, terminate: 2, isDebugged: 3 } as const;

/** A function of the app in one group, or other work that may not end. */
export interface Subject {
  readonly id: number;
  /** Begins each line that the thread prints. */
  readonly node: string;
  readonly group: string;
  /** Such as "the command pay". */
  readonly what: string;
  /** See `Incident.code`. */
  readonly code: string;
  /** Milliseconds. */
  readonly limit: number;
  /** See `Incidents`. */
  readonly file: string | undefined;
  readonly earlier: readonly Incident[];
}

export interface WatchedCall {
  readonly subject: Subject;
  /** 0 for a query. */
  readonly index: number;
  /** See `Incident.input`. */
  readonly input: number;
}

export interface ThreadData {
  readonly cells: Int32Array;
  readonly index: Float64Array;
  readonly cell: typeof CELL;
  readonly probe: typeof PROBE;
  /** Runs a probe. */
  readonly expression: string | undefined;
  /** Milliseconds beyond its limit after which a call ends the process. */
  readonly grace: number;
  /** The descriptor of the watched thread's file in /proc. */
  readonly statistics: number | undefined;
}

/** Writes to standard error, because the log may need the event loop. */
export function printCall({ subject, index }: WatchedCall, text: string): void {
  const line = `${subject.node}: ${subject.what}${index === 0 ? '' : ` at index ${index}`} ${text}`;
  try {
    process.getBuiltinModule('node:fs').writeSync(2, `${line}: see docs/bugs.md\n`);
  } catch {
    // Standard error is closed or full. The next start logs the recorded call.
  }
}

/** Records a call for the next start. Without a cause, it deletes the record. */
export function recordCall(call: WatchedCall, cause: Incident['cause'] | undefined, print: typeof printCall): void {
  const fs = process.getBuiltinModule('node:fs');
  const { file, group, what, code, earlier } = call.subject;
  if (file === undefined) return;
  try {
    if (cause === undefined) fs.rmSync(file, { force: true });
    else {
      const incident: Incident = { group, what, code, cause, index: call.index, input: call.input, date: Date.now() };
      fs.mkdirSync(process.getBuiltinModule('node:path').dirname(file), { recursive: true, mode: 0o700 });
      fs.writeFileSync(file, JSON.stringify(earlier.concat(incident)), { mode: 0o600 });
    }
  } catch (error) {
    print(call, `cannot be recorded (${String(error)})`);
  }
}

export function endProcess(call: WatchedCall, record: typeof recordCall, print: typeof printCall): void {
  record(call, 'stuck', print);
  print(call, 'has exceeded its time limit, and cannot be interrupted. This process ends, and needs a restart');
  process.kill(process.pid, 'SIGKILL');
  if (process.pid !== 1) return;
  // The first process of a container ignores its own signals, and a thread has no `process.abort`.
  process.getBuiltinModule('node:v8').setFlagsFromString('--allow-natives-syntax');
  process.getBuiltinModule('node:vm').runInThisContext('%AbortJS("an endless call")');
}

export function runWatchdog(print: typeof printCall, record: typeof recordCall, end: typeof endProcess): void {
  // Times are milliseconds.
  const TICK = 20;
  const IDLE_TICKS = 50;
  const REPORT_AFTER = 2_000;
  /** A call is rarely the cause of a wait, as for a processor or a disk. But an endless wait must end too. */
  const WAIT_WEIGHT = 0.1;
  const threads = process.getBuiltinModule('node:worker_threads');
  const { cells, index, cell, probe, expression, grace, statistics } = threads.workerData as ThreadData;
  const buffer = Buffer.alloc(1_024);
  const subjects = new Map<number, Subject>();
  /** Those of the inspector that have no response yet. */
  const requests = new Set<object>();
  let call: WatchedCall | undefined;
  let session: Session | undefined;
  let [serial, latest, idleTicks, elapsed, time, processorTime] = [0, 0, 0, 0, 0, 0];

  /** Other threads compile, collect garbage and run SQL. Only Linux gives the time of the watched one. */
  function readProcessorTime(): number {
    if (statistics === undefined) {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1_000;
    }
    const text = buffer.toString(
      'latin1',
      0,
      process.getBuiltinModule('node:fs').readSync(statistics, buffer, { position: 0 }),
    );
    // See proc_pid_stat(5): `utime` and `stime`, in hundredths of a second.
    const fields = text.slice(text.lastIndexOf(')')).split(' ');
    return 10 * (Number(fields[12]) + Number(fields[13]));
  }

  /** The time that counts since the last tick. A suspended process gets none. */
  function measure(): number {
    const [passed, used] = [performance.now() - time, readProcessorTime() - processorTime];
    time += passed;
    processorTime += used;
    return Math.max(Math.min(passed + TICK / 2, used), WAIT_WEIGHT * TICK);
  }

  /** The main thread gives its result in the shared memory. A request that has failed is sent again. */
  function post(method: string, parameters: object): void {
    requests.add(parameters);
    session?.post(method, parameters, () => requests.delete(parameters));
  }

  function sendProbe(): void {
    if (expression === undefined) return;
    if (session === undefined) {
      session = new (process.getBuiltinModule('node:inspector').Session)();
      session.connectToMainThread();
    }
    // A probe right behind a termination would be terminated instead of the call.
    if (requests.size === 0 && Atomics.load(cells, cell.probe) !== probe.isDebugged) {
      Atomics.compareExchange(cells, cell.probe, probe.none, probe.sent);
      post('Runtime.evaluate', { expression });
    }
    Atomics.wait(cells, cell.probe, probe.sent, TICK);
    const response = Atomics.load(cells, cell.probe);
    if (response === probe.sent || response === probe.none) return;
    if (response === probe.isDebugged) elapsed = 0;
    // The main thread waits in its probe, so this cannot reach other code.
    if (response === probe.terminate) post('Runtime.terminateExecution', {});
    Atomics.store(cells, cell.probe, probe.none);
    Atomics.notify(cells, cell.probe);
  }

  function follow(spent: number): void {
    if (call === undefined) {
      const subject = subjects.get(Atomics.load(cells, cell.subject));
      const seen = subject && { subject, index: index[0] as number, input: Atomics.load(cells, cell.input) };
      if (seen === undefined || Atomics.load(cells, cell.running) !== serial) return;
      // A full heap ends the process without a warning.
      record((call = seen), 'crashed', print);
    }
    const { limit } = call.subject;
    elapsed += spent;
    Atomics.store(cells, cell.excess, elapsed - limit);
    if (elapsed >= limit) Atomics.store(cells, cell.overdue, serial);
    if (limit !== Infinity) sendProbe();
    else if (elapsed >= REPORT_AFTER && elapsed - spent < REPORT_AFTER)
      print(call, `has blocked this node for over ${REPORT_AFTER} ms. If it never ends`);
    if (elapsed >= limit + grace && Atomics.load(cells, cell.running) === serial) end(call, record, print);
  }

  function sleepIfIdle(): void {
    idleTicks = latest === Atomics.load(cells, cell.latest) ? idleTicks + 1 : 0;
    latest = Atomics.load(cells, cell.latest);
    if (idleTicks < IDLE_TICKS) return;
    idleTicks = 0;
    Atomics.store(cells, cell.isAsleep, 1);
    if (Atomics.load(cells, cell.running) === 0) Atomics.wait(cells, cell.isAsleep, 1);
  }

  threads.parentPort?.on('message', (subject: Subject) => subjects.set(subject.id, subject));
  setInterval(() => {
    const running = Atomics.load(cells, cell.running);
    const spent = running === 0 ? 0 : measure();
    if (running !== serial) {
      if (call !== undefined) record(call, undefined, print);
      if (call?.subject.limit === Infinity && elapsed >= REPORT_AFTER) print(call, 'has ended, so it was only slow');
      session?.disconnect();
      [serial, elapsed, call, session] = [running, 0, undefined, undefined];
    } else if (running === 0) sleepIfIdle();
    else follow(spent);
  }, TICK);
}
