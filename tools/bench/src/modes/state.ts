import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { KvsApp } from '@lolraft/kvs';
import type { Command, Query } from '@lolraft/kvs-client';
import { encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import type { BenchOptions } from '../options.js';
import { significant } from '../report/table.js';
import { print, printTable } from './output.js';

/** Commands that are applied in one go. */
const BATCH = 64;
const MB = 1e6;
const VALUE = Buffer.from('a value of 20 bytes.');

setFlagsFromString('--expose-gc');
/** Collects garbage, so that only retained memory is counted. */
const collect = runInNewContext('gc') as () => void;

interface Phase {
  readonly name: string;
  /** CPU microseconds per operation, excluding the encoding of the command. */
  readonly cpu: number;
  /** CPU milliseconds of the longest step. A server can do other work only between steps. */
  readonly longest: number;
  /** The heap in megabytes, after all garbage is collected. */
  readonly heap: number;
  readonly buffers: number;
  readonly rss: number;
}

/** Measures the memory and CPU time of the kvs state machine alone, in this process. */
export function state({ json }: BenchOptions, keys: number): void {
  // Warnings are ignored, because the app's only warning would be that no heap is as large as this quota.
  const app = new KvsApp({ quotaBytes: Number.MAX_SAFE_INTEGER, onWarning: () => undefined });
  let index = 0;
  const key = (i: number): Buffer => Buffer.from(`key/${String(i % keys).padStart(9, '0')}`);
  // A step that is coprime with the number of keys visits each key once.
  const step = coprimeNear(keys * 0.618, keys);
  const scattered = (i: number): Buffer => key((i % keys) * step);
  const put = (name: Buffer, value: Uint8Array): Command => ({ type: 'put', key: name, value, prevKv: false });
  const range = (name: Buffer, limit: number): Query => ({
    type: 'range',
    key: name,
    rangeEnd: Buffer.from([0]),
    limit,
    revision: 0,
    keysOnly: false,
    countOnly: false,
  });
  const apply = (commands: readonly Uint8Array[]): Iterable<unknown> =>
    app.applyInSteps(commands.map((payload) => ({ index: ++index, term: 1, time: 0, payload })));
  function* runQueries(queries: readonly Uint8Array[]): Generator<undefined, void, undefined> {
    for (const query of queries) yield* app.queryInSteps(query);
  }
  const phases = [
    measure('put new keys', keys, (i) => encodeCommand(put(scattered(i), VALUE)), apply),
    measure('put again', keys, (i) => encodeCommand(put(scattered(i), VALUE)), apply),
    measure('read one', keys, (i) => encodeQuery(range(scattered(i), 1)), runQueries),
    measure('read 100 in a row', keys / 100, (i) => encodeQuery(range(scattered(i), 100)), runQueries),
    measure(
      'delete 100 in a row',
      keys / 100,
      (i) => encodeCommand({ type: 'deleteRange', key: key(100 * i), rangeEnd: key(100 * i + 99), prevKv: false }),
      apply,
    ),
  ];
  if (json) {
    print(JSON.stringify({ keys, phases }, undefined, 2));
    return;
  }
  const rows = phases.map(({ name, cpu, longest, heap, buffers, rss }) => [
    name,
    ...[cpu, longest, heap, buffers, rss].map(significant),
  ]);
  printTable([`${significant(keys)} keys`, 'µs of CPU', 'longest step, ms', 'heap MB', 'buffers MB', 'rss MB'], rows);
}

function measure(
  name: string,
  times: number,
  make: (i: number) => Uint8Array,
  run: (batch: readonly Uint8Array[]) => Iterable<unknown>,
): Phase {
  let cpu = 0;
  let longest = 0;
  for (let i = 0; i < times; i += BATCH) {
    const batch = Array.from({ length: Math.min(BATCH, times - i) }, (_, j) => make(i + j));
    const steps = run(batch)[Symbol.iterator]();
    for (let isDone = false; !isDone; ) {
      const before = process.cpuUsage();
      isDone = steps.next().done === true;
      const { user, system } = process.cpuUsage(before);
      cpu += user + system;
      longest = Math.max(longest, user + system);
    }
  }
  collect();
  const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
  return {
    name,
    cpu: cpu / times,
    longest: longest / 1_000,
    heap: heapUsed / MB,
    buffers: arrayBuffers / MB,
    rss: rss / MB,
  };
}

function coprimeNear(wanted: number, count: number): number {
  const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));
  let step = Math.max(1, Math.round(wanted));
  while (gcd(step, count) !== 1) step++;
  return step;
}
