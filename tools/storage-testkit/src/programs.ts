// What the tests of a storage run in child processes.
import { writeSync } from 'node:fs';
import type { RaftStorage } from '@lolraft/raft-core';
import { A, AB, bootstrapWrite, entries, N1, N2, snapshotAt } from './sample.js';
import { Workload } from './workload.js';

type Open = () => Promise<RaftStorage>;

/** Opens a store, prints the result, and keeps the store open until the parent releases it. */
async function hold(open: Open, uid?: string): Promise<void> {
  if (uid !== undefined) {
    process.setgid?.(Number(uid));
    process.setuid?.(Number(uid));
  }
  try {
    const storage = await open();
    process.send?.('open');
    process.once('message', () => {
      void storage.close().then(() => process.disconnect?.());
    });
  } catch (error) {
    const { code, message } = error as { code: string; message: string };
    process.send?.(`${code}: ${message}`, () => process.disconnect?.());
  }
}

/** Opens a store, writes, and leaves it open. The store must not keep the process alive. */
async function leave(open: Open): Promise<void> {
  const storage = await open();
  await storage.write([bootstrapWrite(A)]);
  await storage.write([{ group: A, entries: [entries(1, 3)] }]);
  process.stdout.write('written\n');
}

/** Appends until a write fails, and reports what was acknowledged and how every later call ends. */
async function limited(open: Open): Promise<void> {
  const codeOf = (promise: Promise<unknown>): Promise<string> =>
    promise.then(
      () => 'done',
      (error: unknown) => (error as { code: string }).code,
    );

  const storage = await open();
  await storage.write([bootstrapWrite(A)]);
  let acknowledged = 0;
  let failure = 'done';
  while (failure === 'done') {
    failure = await codeOf(storage.write([{ group: A, entries: [entries(acknowledged + 1, 10, 1, 5000)] }]));
    if (failure === 'done') acknowledged += 10;
  }
  const later = [
    await codeOf(storage.write([{ group: A, hardState: { term: 2, votedFor: N1 } }])),
    await codeOf(storage.read(A, 1, 1, 1000)),
    await codeOf(storage.load()),
    await codeOf(storage.removeGroup(A)),
    await codeOf(storage.close()),
    await codeOf(storage.load()),
  ];
  process.stdout.write(JSON.stringify({ acknowledged, failure, later }));
}

/** Makes writes of several kinds, and marks on standard output where each begins and where it was acknowledged. */
async function steps(open: Open, mode?: string): Promise<void> {
  const mark = (text: string): void => void writeSync(1, `MARK ${text}\n`);

  async function step(name: string, action: () => Promise<void>): Promise<void> {
    mark(`begin ${name}`);
    await action();
    mark(`end ${name}`);
  }

  mark('begin open');
  const storage = await open();
  mark('end open');
  if (mode === 'write') {
    const cluster = 'ab'.repeat(16) as never;
    await step('bind', () => storage.bind({ cluster, node: N1 }));
    await step('found', () => storage.write([bootstrapWrite(A), bootstrapWrite(AB)]));
    for (let i = 1; i <= 5; i++) await step('append', () => storage.write([{ group: A, entries: [entries(i, 1)] }]));
    await step('append to two', () =>
      storage.write([A, AB].map((group) => ({ group, entries: [entries(group === A ? 6 : 1, 20)] }))),
    );
    await step('vote', () => storage.write([{ group: A, hardState: { term: 2, votedFor: N2 } }]));
    const hardState = { term: 3, votedFor: undefined };
    await step('vote and append', () => storage.write([{ group: A, hardState, entries: [entries(26, 1, 3)] }]));
    await step('truncate', () => storage.write([{ group: A, truncateFrom: 20 }]));
    await step('compact', () => storage.write([snapshotAt(A, 10, 1, 8)]));
    await step('remove', () => storage.removeGroup(AB));
  }
  // Crash without closing anything.
  process.kill(process.pid, 'SIGKILL');
}

/** Writes forever, and synchronously prints each write before it starts and after it is acknowledged. */
async function writer(open: Open): Promise<void> {
  const report = (line: object): void => void writeSync(1, `${JSON.stringify(line)}\n`);

  report({ opening: true });
  const storage = await open();
  const workload = await Workload.of(storage);
  report({ state: workload.describe() });
  for (;;) {
    const { writes, remove } = workload.step();
    report({ next: workload.describe() });
    await (remove === undefined ? storage.write(writes) : storage.removeGroup(remove));
    report({ acknowledged: true });
  }
}

const PROGRAMS = { hold, leave, limited, steps, writer };
type ProgramName = keyof typeof PROGRAMS;

/** Runs the program that the first argument of this process names, on the directory in the second. */
export function runProgram(open: (directory: string, program: ProgramName) => Promise<RaftStorage>): Promise<void> {
  const [program, directory, argument] = process.argv.slice(2) as [ProgramName, string, string?];
  return PROGRAMS[program](() => open(directory, program), argument);
}
