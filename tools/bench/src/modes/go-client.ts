import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { compileGo, makeDataFolder } from '@lolraft/tool-process-kit';
import { agreedLeader } from '../cluster/cluster.js';
import type { BenchOptions, TargetName } from '../options.js';
import { median } from '../report/summary.js';
import { significant, table } from '../report/table.js';
import { startTarget } from '../run.js';
import { print, logProgress } from './output.js';

const SOURCE = fileURLToPath(new URL('../../../programs/load.go', import.meta.url));
const CONNECTIONS = 8;
const TARGETS: readonly TargetName[] = ['kvs-api', 'etcd'];

/** The output of `load.go`. */
interface Load {
  readonly operations: number;
  readonly p50: number;
  readonly p99: number;
}

interface Result extends Load {
  readonly target: TargetName;
  readonly concurrency: number;
  readonly throughput: number;
}

async function load(program: string, options: BenchOptions, target: TargetName, concurrency: number): Promise<Result> {
  const cluster = await startTarget(target, options);
  try {
    const { address } = await agreedLeader(cluster);
    const { stdout } = await promisify(execFile)(program, [
      ...['-endpoint', address, '-connections', String(Math.min(CONNECTIONS, concurrency))],
      ...['-concurrency', String(concurrency), '-keys', String(options.keys)],
      ...['-value-size', String(options.valueBytes), `-reads=${String(options.reads > 0)}`],
      ...['-warmup', `${options.warmup}s`, '-duration', `${options.duration}s`],
    ]);
    const found = JSON.parse(stdout) as Load;
    const throughput = found.operations / options.duration;
    logProgress(
      `${target} with ${concurrency} open calls: ${significant(throughput)}/s, p50 ${significant(found.p50)} ms`,
    );
    return { ...found, target, concurrency, throughput };
  } finally {
    await cluster.stop();
  }
}

/** The same load on kvs and etcd by etcd's own client for Go. */
export async function goClient(options: BenchOptions): Promise<void> {
  const folder = makeDataFolder(undefined, 'go-client');
  const results: Result[] = [];
  try {
    logProgress(
      'compiling the client, with golang-go and golang-etcd-server-dev of Debian: this may take some minutes',
    );
    const program = compileGo(SOURCE, folder.path);
    for (let round = 0; round < options.rounds; round++)
      for (const concurrency of options.concurrency)
        for (const target of TARGETS) results.push(await load(program, options, target, concurrency));
  } finally {
    folder.remove();
  }
  if (options.json) {
    print(JSON.stringify(results, undefined, 2));
    return;
  }
  const rows = options.concurrency.map((concurrency) => {
    const [kvs, etcd] = TARGETS.map((target) =>
      results.filter((result) => result.target === target && result.concurrency === concurrency),
    ) as [Result[], Result[]];
    const medianOf = (some: readonly Result[], value: (result: Result) => number): number => median(some.map(value));
    const ratios = kvs.map(({ throughput }, round) => throughput / (etcd[round] as Result).throughput);
    return [
      String(concurrency),
      ...[kvs, etcd].map((some) => significant(medianOf(some, ({ throughput }) => throughput))),
      `${significant(median(ratios))}x`,
      ...[kvs, etcd].map((some) => significant(medianOf(some, ({ p99 }) => p99))),
    ];
  });
  print(table(['open calls', 'kvs/s', 'etcd/s', 'kvs/etcd', 'p99 ms kvs', 'p99 ms etcd'], rows, 0));
}
