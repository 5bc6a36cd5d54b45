// The program of the watchdog's thread. It runs from the source text of these functions, so that a bundle needs no
// further file. They may therefore use nothing but their arguments and globals.
import type { ThreadCall, ThreadSender } from '@lolraft/raft-core/internal';
import type { Incident, Notice } from './incidents.js';

/** The positions in the shared memory. */
export const CELL = {
  /** The serial number of the running call, or 0. */
  running: 0,
  /** The serial number of the latest call. */
  latest: 1,
  /** The serial number of the latest call that has failed for its limit. */
  failed: 2,
  /** The serial number of the latest call that the thread has measured. The next two cells are about that call. */
  measured: 3,
  /** The milliseconds by which the measured call has exceeded its limit. */
  excess: 4,
  /** The position of the measured call's latest notice in `CAUSES`. */
  notice: 5,
  subject: 6,
  input: 7,
  isDebugged: 8,
  isAsleep: 9,
  /** The serial number of the latest call that the thread has recorded. It is negative while the thread writes. */
  recorded: 10,
} as const;

export const CAUSES = [undefined, 'slow', 'overrun'] as const;

/** A function of the app in one group, or other work that may not end. */
export interface Subject {
  readonly id: number;
  /** See `Peers.id`. */
  readonly peers: number;
  readonly node: string;
  /** The cluster's name, if known, and the node's id. It begins each line that the thread prints. */
  readonly prefix: string;
  readonly group: string;
  /** The subject's name in messages, such as "the command pay". */
  readonly what: string;
  /** See `Incident.code`. */
  readonly code: string;
  readonly isQuery: boolean;
  /** The time limit, in milliseconds. */
  readonly limit: number;
  /** See `Incidents`. */
  readonly file: string | undefined;
  readonly earlier: readonly Incident[];
}

/** The other members of one group. They replace those with the same id. */
export interface Peers {
  readonly id: number;
  readonly calls: readonly ThreadCall[];
}

export interface WatchedCall {
  readonly subject: Subject;
  /** The index of the call's entry, or 0 for a query. */
  readonly index: number;
  /** See `Incident.checksum`. */
  readonly checksum?: number | undefined;
  /** See `Incident.input`. */
  readonly input: number;
}

export interface ThreadData {
  readonly cells: Int32Array;
  /** The index of the running call's entry, and its checksum or -1. */
  readonly entry: Float64Array;
  readonly cell: typeof CELL;
  readonly causes: typeof CAUSES;
  /** Milliseconds beyond its limit after which a call ends the process. */
  readonly grace: number;
  /** The bytes by which the process may grow during a call before that is announced. */
  readonly maxGrowth: number;
  /** Whether the inspector can reach the watched thread. */
  readonly canInspect: boolean;
  /**
   * Only on Linux: the descriptors of the watched thread's files `stat` and `status` in /proc. They stay open, because
   * the process may have no free descriptor during a call.
   */
  readonly statistics: { readonly stat: number; readonly status: number } | undefined;
}

/** Writes to standard error, because the log may need the event loop. */
export function printCall({ subject, index, checksum }: WatchedCall, text: string, frames = ''): void {
  // The format is that of `entryName`, which the thread cannot import.
  const suffix = checksum === undefined ? '' : ` (checksum ${checksum.toString(16).padStart(8, '0')})`;
  const line = `${subject.prefix}: ${subject.what}${index === 0 ? '' : ` at index ${index}${suffix}`} ${text}`;
  try {
    process.getBuiltinModule('node:fs').writeSync(2, `${line}: see docs/bugs.md${frames}\n`);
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
      const { index, checksum, input } = call;
      const incident: Incident = { group, what, code, cause, index, checksum, input, date: Date.now() };
      fs.mkdirSync(process.getBuiltinModule('node:path').dirname(file), { recursive: true, mode: 0o700 });
      fs.writeFileSync(file, JSON.stringify(earlier.concat(incident)), { mode: 0o600 });
    }
  } catch (error) {
    print(call, `cannot be recorded (${String(error)})`);
  }
}

export function endProcess(call: WatchedCall, record: typeof recordCall, print: typeof printCall, frames = ''): void {
  record(call, 'stuck', print);
  print(call, 'has exceeded its time limit, and does not return. This process ends, and needs a restart', frames);
  process.kill(process.pid, 'SIGKILL');
  if (process.pid !== 1) return;
  // The first process of a container ignores its own signals, and a thread has no `process.abort`.
  process.getBuiltinModule('node:v8').setFlagsFromString('--allow-natives-syntax');
  process.getBuiltinModule('node:vm').runInThisContext('%AbortJS("an endless call")');
}

/**
 * Measures the running call at each tick, by the rule of `CallLimits`. Its own time is processor time. A tick counts
 * as sleep only if Linux shows the thread asleep, and not ready to run, stopped, or waiting for a disk. Other systems
 * do not show that, so there every wait counts as sleep. For a call with a finite limit:
 *
 * 1. Once it has run for `MIN_BLOCKED` of elapsed time, the other members get the notice `running`, and restart their
 *    election timers. The default limit of a query is the shortest election timeout, and must not cost an election.
 * 2. Once its own time and sleep reach both that and its limit, or the process has grown by `maxGrowth`, they get
 *    `slow`.
 * 3. `OVERRUN` beyond its limit, they get `overrun`. `grace` beyond it, the process ends.
 * 4. If it then passes, a last notice withdraws the others. That of a command stays `slow`: its node may have lost
 *    the leadership, and the retry would block the next leader.
 */
export function runWatchdog(print: typeof printCall, record: typeof recordCall, end: typeof endProcess): void {
  // Times are milliseconds.
  const [TICK, MIN_BLOCKED, OVERRUN, REPEAT_NOTICE, REPORT_AFTER, STACK_TIMEOUT] = [20, 500, 500, 1_000, 2_000, 500];
  /** After this long without processor time, a call is at a breakpoint, if the inspector's port is open. */
  const BREAKPOINT = 250;
  /** The thread sleeps this long after the last call, and so late after a notice that its connections have ended. */
  const [IDLE, IDLE_AFTER_NOTICE] = [1_000, 5_000];
  /** The part of its sleep that counts for a call's limit. It may wait for a starved thread, as in a collection. */
  const SLEEP_WEIGHT = 0.1;
  const threads = process.getBuiltinModule('node:worker_threads');
  const { cells, entry, cell, causes, grace, maxGrowth, canInspect, statistics } = threads.workerData as ThreadData;
  const buffer = Buffer.alloc(8_192);
  const subjects = new Map<number, Subject>();
  const peers = new Map<number, Peers['calls']>();
  let call: WatchedCall | undefined;
  let notice: Notice | undefined;
  let [isReported, isSlow] = [false, false];
  let [serial, latest, awakeUntil, time, processorTime, maxBytes] = [0, 0, 0, 0, 0, 0];
  /** Of the running call: the time that counts for its limit, its own time and sleep, and its elapsed time. */
  let [spent, blocked, elapsed] = [0, 0, 0];
  /** The length of the running call's present wait. */
  let waited = 0;

  function read(descriptor: number): string {
    const length = process.getBuiltinModule('node:fs').readSync(descriptor, buffer, { position: 0 });
    return buffer.toString('latin1', 0, length);
  }

  function readSize(): number {
    if (statistics === undefined) return process.memoryUsage.rss();
    return 1_024 * Number(/^VmRSS:\s*(\d+)/m.exec(read(statistics.status))?.[1]);
  }

  /** The watched thread's processor time. Only Linux excludes the threads that compile, collect garbage and run SQL. */
  function readThread(): { readonly total: number; readonly maySleep: boolean } {
    if (statistics === undefined) {
      const { user, system } = process.cpuUsage();
      return { total: (user + system) / 1_000, maySleep: true };
    }
    const text = read(statistics.stat);
    // See proc_pid_stat(5): `state`, and `utime` and `stime` in hundredths of a second.
    const fields = text.slice(text.lastIndexOf(')')).split(' ');
    return { total: 10 * (Number(fields[12]) + Number(fields[13])), maySleep: fields[1] === 'S' };
  }

  function measure(): void {
    const { total, maySleep } = readThread();
    const [passed, used] = [performance.now() - time, total - processorTime];
    time += passed;
    processorTime = total;
    const isDebugged = cells[cell.isDebugged] === 1;
    const sleeps = maySleep && !isDebugged;
    const own = Math.min(passed + TICK / 2, used);
    // A suspended process has no ticks.
    const tick = Math.min(passed, 5 * TICK);
    spent += Math.max(own, sleeps ? SLEEP_WEIGHT * TICK : 0);
    blocked += sleeps ? tick : own;
    elapsed += tick;
    waited = used < SLEEP_WEIGHT * TICK ? waited + TICK : 0;
    // The debugger's own work at each step must not add up.
    if (isDebugged && waited >= BREAKPOINT) spent = blocked = elapsed = 0;
  }

  /** Records the call, as a full heap ends the process without a warning. `Watchdog` deletes the record at its end. */
  function recordRunning(seen: WatchedCall): void {
    Atomics.store(cells, cell.recorded, -serial);
    if (Atomics.load(cells, cell.running) === serial) record(seen, 'crashed', print);
    Atomics.store(cells, cell.recorded, serial);
    Atomics.notify(cells, cell.recorded);
  }

  function announce(about: WatchedCall, cause: Notice['cause']): void {
    const { node, code } = about.subject;
    const isFirst = notice === undefined;
    notice = { node, code, input: about.input, cause, id: notice?.id ?? Date.now(), sentAt: performance.now() };
    awakeUntil = notice.sentAt + IDLE_AFTER_NOTICE;
    const payload = Buffer.from(JSON.stringify(notice));
    for (const { address, source, data } of peers.get(about.subject.peers) ?? []) {
      const onError = (error: unknown): void => {
        if (isFirst) print(about, `blocks this node, and ${address} cannot be notified (${String(error)})`);
      };
      try {
        (process.getBuiltinModule('node:vm').runInThisContext(`(${source})`) as ThreadSender)(data, payload, onError);
      } catch (error) {
        onError(error);
      }
    }
  }

  /** The inspector evaluates an expression on top of the watched stack, unless that is in native code. */
  function endWithStack(stuck: WatchedCall): void {
    clearInterval(ticker);
    setTimeout(() => end(stuck, record, print), STACK_TIMEOUT);
    if (!canInspect) return;
    try {
      const session = new (process.getBuiltinModule('node:inspector').Session)();
      session.connectToMainThread();
      // The first two lines of the stack are those of the expression.
      const expression = "Error.stackTraceLimit = 32; new Error().stack.replace(/.*\\n.*/, '')";
      session.post('Runtime.evaluate', { expression }, (error, response) =>
        end(stuck, record, print, error === null ? String(response.result.value ?? '') : ''),
      );
    } catch (error) {
      print(stuck, `has no stack (${String(error)})`);
    }
  }

  function follow(): void {
    if (call === undefined) {
      const subject = subjects.get(Atomics.load(cells, cell.subject));
      const [index = 0, checksum = -1] = entry;
      const input = Atomics.load(cells, cell.input);
      const seen = subject && { subject, index, checksum: checksum < 0 ? undefined : checksum, input };
      if (seen === undefined || Atomics.load(cells, cell.running) !== serial) return;
      recordRunning((call = seen));
    }
    const { limit } = call.subject;
    if (limit === Infinity) {
      if (spent < REPORT_AFTER || isReported) return;
      isReported = true;
      print(call, `has blocked this node for over ${REPORT_AFTER} ms. If it never ends`);
      return;
    }
    isSlow ||= blocked >= Math.max(limit, MIN_BLOCKED) || readSize() > maxBytes;
    const cause = spent >= limit + OVERRUN ? 'overrun' : isSlow ? 'slow' : undefined;
    Atomics.store(cells, cell.excess, Math.floor(spent - limit));
    Atomics.store(cells, cell.notice, causes.indexOf(cause));
    Atomics.store(cells, cell.measured, serial);
    if (cause === undefined) {
      if (elapsed >= MIN_BLOCKED && notice === undefined) announce(call, 'running');
    } else if (cause !== notice?.cause || time - notice.sentAt >= REPEAT_NOTICE) announce(call, cause);
    if (spent >= limit + grace && Atomics.load(cells, cell.running) === serial) endWithStack(call);
  }

  function endCall(ended: WatchedCall): void {
    record(ended, undefined, print);
    if (isReported) print(ended, 'has ended, so it was only slow');
    if (notice !== undefined && notice.cause !== 'running' && Atomics.load(cells, cell.failed) !== serial)
      announce(ended, ended.subject.isQuery ? 'passed' : 'slow');
  }

  function sleepIfIdle(): void {
    if (latest !== Atomics.load(cells, cell.latest)) awakeUntil = Math.max(awakeUntil, performance.now() + IDLE);
    latest = Atomics.load(cells, cell.latest);
    if (performance.now() < awakeUntil) return;
    Atomics.store(cells, cell.isAsleep, 1);
    if (Atomics.load(cells, cell.running) === 0) Atomics.wait(cells, cell.isAsleep, 1);
  }

  threads.parentPort?.on('message', (message: Subject | Peers) =>
    'calls' in message ? peers.set(message.id, message.calls) : subjects.set(message.id, message),
  );
  const ticker = setInterval(() => {
    const running = Atomics.load(cells, cell.running);
    if (running !== 0) measure();
    if (running !== serial) {
      if (call !== undefined) endCall(call);
      [serial, spent, blocked, elapsed, call, notice] = [running, 0, 0, 0, undefined, undefined];
      isReported = isSlow = false;
      maxBytes = readSize() + maxGrowth;
    } else if (running === 0) sleepIfIdle();
    else follow();
  }, TICK);
}
