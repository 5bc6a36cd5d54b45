import { EXIT } from '@lolraft/cli';
import { isUserFacing, milliseconds, table, wholeNumber } from '@lolraft/cli/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import {
  type MetricsSample,
  readMetrics,
  type ReadMetricsOptions,
  watchMetrics,
  type WatchMetricsOptions,
} from '@lolraft/raft-metrics/client';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { type PreviousSample, METRICS_HEADER, metricRows, plainSample, RATE_HEADER } from './metrics-text.js';
import { surveyNodes, memberOf } from './nodes.js';
import { findNodes, type ServiceNode } from './service-nodes.js';

interface MetricsFlags {
  readonly node?: string;
  readonly all?: true;
  readonly watch?: true;
  readonly interval?: string;
  readonly count?: string;
}

type Node = Pick<ServiceNode, 'id' | 'address'>;

async function nodesOf(call: OnlineCall<MetricsFlags>): Promise<readonly Node[]> {
  const { node, all } = call.options;
  if (node !== undefined && all !== undefined)
    throw new InvalidArgumentError('name one node by --node, or all by --all');
  if (node !== undefined || all !== undefined) return (await findNodes(call, node)).nodes;
  const { best } = await surveyNodes(call);
  return [memberOf(best, best.leader ?? best.id)];
}

/** @throws {InvalidArgumentError} if no metric of the node matches the prefixes. */
function checkNamed({ node, catalogue }: MetricsSample, prefixes: readonly string[]): void {
  if (catalogue.length === 0)
    throw new InvalidArgumentError(`no metric of ${node} has a name that begins with ${prefixes.join(', or ')}`);
}

/** Runs `run` for each node. If there are several, a failure is printed and the others continue. */
async function forEach(
  call: OnlineCall<MetricsFlags>,
  nodes: readonly Node[],
  run: (node: Node) => Promise<void>,
): Promise<number> {
  let code: number = EXIT.ok;
  await Promise.all(
    nodes.map(async (node) => {
      try {
        await run(node);
      } catch (error) {
        // A usage error is the same on every node, so report it once.
        if (nodes.length === 1 || !isUserFacing(error) || error.code === 'INVALID_ARGUMENT') throw error;
        call.terminal.note(`raftctl: ${node.id}: ${error.message}`);
        code = EXIT.failed;
      }
    }),
  );
  return code;
}

async function readOnce(
  call: OnlineCall<MetricsFlags>,
  nodes: readonly Node[],
  options: ReadMetricsOptions,
): Promise<number> {
  const samples = new Map<string, MetricsSample>();
  const code = await forEach(call, nodes, async ({ id, address: node }) => {
    const sample = await readMetrics(call.client, { ...options, node });
    checkNamed(sample, options.prefixes ?? []);
    samples.set(id, sample);
  });
  const inOrder = nodes.map(({ id }) => samples.get(id)).filter((sample) => sample !== undefined);
  if (call.json)
    for (const sample of inOrder)
      call.show(
        () => [],
        () => plainSample(sample),
      );
  else call.terminal.print(table([METRICS_HEADER, ...inOrder.flatMap((sample) => metricRows(sample))]));
  return code;
}

/** Prints each sample as it arrives, and requests the next once the output has drained. */
async function follow(
  call: OnlineCall<MetricsFlags>,
  nodes: readonly Node[],
  options: WatchMetricsOptions,
  count: number,
): Promise<number> {
  return forEach(call, nodes, async ({ address: node }) => {
    let earlier: PreviousSample | undefined;
    let seen = 0;
    for await (const sample of watchMetrics(call.client, { ...options, node })) {
      checkNamed(sample, options.prefixes ?? []);
      const before = earlier ?? { elapsed: sample.elapsed, families: [] };
      call.show(
        () => [table([[...METRICS_HEADER, RATE_HEADER], ...metricRows(sample, before)]), ''],
        () => plainSample(sample),
      );
      earlier = sample;
      if (++seen >= count) return;
      await call.terminal.drained();
    }
  });
}

async function metrics(call: OnlineCall<MetricsFlags>, prefixes: readonly string[]): Promise<number> {
  const { watch, interval, count } = call.options;
  const { namedGroup } = call;
  const options = { prefixes, ...(namedGroup === undefined ? undefined : { groups: [namedGroup] }) };
  if (watch === undefined) {
    if (interval !== undefined || count !== undefined)
      throw new InvalidArgumentError('--interval and --count are for --watch');
    return readOnce(call, await nodesOf(call), options);
  }
  const intervalOption = interval === undefined ? undefined : { interval: milliseconds(interval, 'interval') };
  const maxSamples = count === undefined ? Infinity : wholeNumber(count, 'count');
  if (maxSamples === 0) throw new InvalidArgumentError('count must be above 0');
  return follow(call, await nodesOf(call), { ...options, ...intervalOption }, maxSamples);
}

const HELP = `
Without a prefix, all metrics are shown; with --group, those of this group and those that belong to no group. For a histogram you see
the number of values, their mean, and upper bounds for half of them and for 99%. With --json, each sample is one line.

With shards, --node and --all mean hosts, unless --group is given. The default is the leader of the first group, or of
the directory if that group is gone.
`;

export function metricsCommand(calls: Calls): Command {
  return new Command('metrics')
    .description('show the metrics of a node')
    .argument('[prefix...]', 'only metrics whose names begin like this, such as lol_raft_write or lol_raft_term')
    .option('--node <id>', 'the node (default: the leader)')
    .option('--all', 'every node')
    .option('--watch', 'repeat, with rates, until you interrupt it or a node ends')
    .option('--interval <time>', 'time between two samples of --watch, at least 100ms (default: 1s)')
    .option('--count <number>', 'end --watch after this many samples of each node')
    .addHelpText('after', HELP)
    .action(calls.online(metrics, { showsNodes: true, anyGroup: true }));
}
