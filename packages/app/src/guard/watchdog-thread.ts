// The program of the watchdog's thread. It runs from the source text of these functions, so that a bundle needs no
// further file. They may therefore use nothing but their arguments and globals.
import type { ThreadCall, ThreadSender } from '@lolraft/raft-core/internal';
import type { Incident, Notice } from './incidents.js';

/** The positions in the shared memory. */
export const CELL = {
  /** The serial number of the running call, or 0. */
  running: 0,
  /** That of the latest call. */
  latest: 1,
  /** That of the latest call that has failed for its limit. */
  failed: 2,
  /** That of the latest call that the thread has measured. The next two cells are about that call. */
  measured: 3,
  /** The milliseconds by which it has exceeded its limit. */
  excess: 4,
  /** The position of its latest notice in `CAUSES`. */
  notice: 5,
  subject: 6,
  input: 7,
  isDebugged: 8,
  isAsleep: 9,
} as const;

export const CAUSES = [undefined, 'slow', 'overrun'] as const;

/** A function of the app in one group, or other work that may not end. */
export interface Subject {
  readonly id: number;
  /** See `Peers.id`. */
  readonly peers: number;
  /** Begins each line that the thread prints. */
  readonly node: string;
  readonly group: string;
  /** Such as "the command pay". */
  readonly what: string;
  /** See `Incident.code`. */
  readonly code: string;
  readonly isQuery: boolean;
  /** Milliseconds. */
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
  /** 0 for a query. */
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
  /** The descriptor of the watched thread's file in /proc. */
  readonly statistics: number | undefined;
}

/** Writes to standard error, because the log may need the event loop. */
export function printCall({ subject, index, checksum }: WatchedCall, text: string, frames = ''): void {
  // As `entryName`, which the thread cannot import.
  const suffix = checksum === undefined ? '' : ` (checksum ${checksum.toString(16).padStart(8, '0')})`;
  const line = `${subject.node}: ${subject.what}${index === 0 ? '' : ` at index ${index}${suffix}`} ${text}`;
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
 * Measures the running call at each tick. For one with a finite limit, these rules hold:
 *
 * 1. Once it has blocked its node for `MIN_BLOCKED`, the other members get the notice `running`, and restart their
 *    election timers. The default limit of a query is the shortest election timeout, and must not cost an election.
 * 2. Once it has also blocked for its limit, or the process has grown by `maxGrowth`, they get `slow`. Elapsed time
 *    counts for both rules, because a call that waits blocks too.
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
  /** A call is rarely the cause of a wait, as for a processor or a disk. But an endless wait must end too. */
  const WAIT_WEIGHT = 0.1;
  const threads = process.getBuiltinModule('node:worker_threads');
  const { cells, entry, cell, causes, grace, maxGrowth, canInspect, statistics } = threads.workerData as ThreadData;
  const buffer = Buffer.alloc(1_024);
  const subjects = new Map<number, Subject>();
  const peers = new Map<number, Peers['calls']>();
  let call: WatchedCall | undefined;
  let notice: Notice | undefined;
  let [isReported, isSlow, waitsForDisk] = [false, false, false];
  let [serial, latest, awakeUntil, time, processorTime, maxBytes] = [0, 0, 0, 0, 0, 0];
  /** Of the running call: the time that counts for its limit, the elapsed time, and the length of its present wait. */
  let [spent, blocked, waited] = [0, 0, 0];

  /** Other threads compile, collect garbage and run SQL. Only Linux gives the time of the watched one. */
  function readProcessorTime(): number {
    if (statistics === undefined) {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1_000;
    }
    const length = process.getBuiltinModule('node:fs').readSync(statistics, buffer, { position: 0 });
    const text = buffer.toString('latin1', 0, length);
    // See proc_pid_stat(5): `state`, and `utime` and `stime` in hundredths of a second.
    const fields = text.slice(text.lastIndexOf(')')).split(' ');
    waitsForDisk = fields[1] === 'D';
    return 10 * (Number(fields[12]) + Number(fields[13]));
  }

  function measure(): void {
    const [passed, used] = [performance.now() - time, readProcessorTime() - processorTime];
    time += passed;
    processorTime += used;
    const isDebugged = cells[cell.isDebugged] === 1;
    spent += Math.max(Math.min(passed + TICK / 2, used), isDebugged ? 0 : WAIT_WEIGHT * TICK);
    waited = used < WAIT_WEIGHT * TICK ? waited + TICK : 0;
    // The debugger's own work at each step must not add up.
    if (isDebugged && waited >= BREAKPOINT) spent = 0;
    // A stalled disk is a fault of this node, so another one should run the call. A suspended process has no ticks.
    blocked = isDebugged ? spent : blocked + Math.min(passed, waitsForDisk ? WAIT_WEIGHT * TICK : 5 * TICK);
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
      // A full heap ends the process without a warning.
      record((call = seen), 'crashed', print);
    }
    const { limit } = call.subject;
    if (limit === Infinity) {
      if (spent < REPORT_AFTER || isReported) return;
      isReported = true;
      print(call, `has blocked this node for over ${REPORT_AFTER} ms. If it never ends`);
      return;
    }
    isSlow ||= blocked >= Math.max(limit, MIN_BLOCKED) || process.memoryUsage.rss() > maxBytes;
    const cause = spent >= limit + OVERRUN ? 'overrun' : isSlow ? 'slow' : undefined;
    Atomics.store(cells, cell.excess, Math.floor(spent - limit));
    Atomics.store(cells, cell.notice, causes.indexOf(cause));
    Atomics.store(cells, cell.measured, serial);
    if (cause === undefined) {
      if (blocked >= MIN_BLOCKED && notice === undefined) announce(call, 'running');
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
      [serial, spent, blocked, call, notice] = [running, 0, 0, undefined, undefined];
      isReported = isSlow = false;
      maxBytes = process.memoryUsage.rss() + maxGrowth;
    } else if (running === 0) sleepIfIdle();
    else follow();
  }, TICK);
}
