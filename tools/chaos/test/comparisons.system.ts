import { fileURLToPath } from 'node:url';
import { existingFormat } from '@lolraft/data-directory';
import { KvsClient } from '@lolraft/kvs-client';
import { DEFAULT_GROUP, EntryKind, groupId } from '@lolraft/raft-core';
import { Random, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { describe, it } from 'mocha';
import { ChaosCluster } from '../src/cluster/chaos-cluster.js';
import { checkComparisons, takeBaseline } from '../src/cluster/comparisons.js';
import { buildFor, engineFor, OWN_RUNTIME, prepareRuntimes } from '../src/cluster/runtimes.js';
import { ledger } from './support/ledger.js';

const LEDGER = { name: 'ledger', file: fileURLToPath(new URL('support/ledger-node.js', import.meta.url)) };
/** The number of restarts, set by `npm run soak`. Without it, the tests that start processes are skipped. */
const RESTARTS = Number(process.env['LOL_CHAOS_RESTARTS'] ?? 0);
const BOUND = 60_000;

const failureOf = (check: Promise<void>): Promise<string> => check.then(() => 'it has passed', String);

describe('a mixed cluster', () => {
  const [a, b, c] = [
    { name: 'a', file: '' },
    { name: 'b', file: '' },
    { name: 'c', file: '' },
  ];
  const starts = (restarts: number) => [0, 1, 2].map((position) => ({ position, nodes: 3, restarts }));

  it('gives a node the next version of Node.js at each start', () => {
    const runtimes = { ...OWN_RUNTIME, engines: [a, b, c] };
    const names = [0, 1].map((restarts) => starts(restarts).map((start) => engineFor(runtimes, start).name));
    expect(names.map((each) => each.join(''))).to.deep.equal(['abc', 'bca']);
  });

  it('has both builds at all times, and moves the other nodes between them', () => {
    const runtimes = { ...OWN_RUNTIME, released: a, current: b };
    const names = [0, 1, 2].map((restarts) => starts(restarts).map((start) => buildFor(runtimes, start).name));
    expect(names.map((each) => each.join(''))).to.deep.equal(['aab', 'abb', 'aab']);
  });
});

(RESTARTS > 0 ? describe : describe.skip)('the comparison of real processes', function () {
  this.timeout(600_000 + RESTARTS * BOUND);

  it('fails a run in which a replica differs', async () => {
    await using cluster = await ChaosCluster.start({ nodes: 3, serve: [] });
    await using client = new KvsClient({ transport: cluster.transport, endpoints: cluster.addresses, timeout: BOUND });
    await client.put('key', 'value');
    await checkComparisons(cluster, BOUND);
    await cluster.kill('n3');
    await dropCommands(cluster.directoryOf('n3'));
    await cluster.launch('n3');
    expect(await failureOf(checkComparisons(cluster, BOUND))).to.include('replicas differ');
  });

  it('fails a run in which nothing is compared', async () => {
    const runtimes = { ...OWN_RUNTIME, current: LEDGER };
    await using cluster = await ChaosCluster.start({ nodes: 3, serve: ['--uncompared'], runtimes });
    await using client = connect(ledger, cluster.addresses, { timeout: BOUND });
    const baseline = await takeBaseline(cluster);
    await client.commands.pay('fig');
    expect(await failureOf(checkComparisons(cluster, 10_000, baseline))).to.include('have compared their state');
  });

  it('raises no false alarm for a declared app on two versions of V8', async () => {
    const runtimes = { ...(await prepareRuntimes([24, 26])), current: LEDGER };
    await using cluster = await ChaosCluster.start({ nodes: 3, serve: [], runtimes });
    await using client = connect(ledger, cluster.addresses, { timeout: BOUND });
    const random = new Random(RESTARTS);
    let paid = 0;
    const pay = async (count: number): Promise<void> => {
      for (let i = 0; i < count; i++) {
        await client.commands.pay(random.pick(['fig', 'Äpfel', '梨', '\u{1f95d}', '\ud800', '</script>\u2028']));
        paid++;
      }
    };
    for (let i = 0; i < RESTARTS; i++) {
      const id = random.pick(cluster.ids);
      await Promise.all([pay(50), random.below(2) === 0 ? cluster.kill(id) : cluster.terminate(id)]);
      await pay(random.between(0, 300));
      await cluster.launch(id);
      await until(async () => {
        cluster.check();
        await pay(5);
        return (await cluster.status(id, DEFAULT_GROUP))?.leader !== undefined;
      }, `${id} is back`);
    }
    await until(async () => (await client.queries.expired()) === paid, 'each timer has fired once');
    await checkComparisons(cluster, BOUND);
    console.log(`      ${paid} commands and timers, ${cluster.comparisons} comparisons; ${cluster.ran.join(', ')}`);
  });
});

/** Turns the commands in the log of a stopped node into no-ops, so that its replay gives another state. */
async function dropCommands(directory: string): Promise<void> {
  const format = await existingFormat(directory);
  const group = groupId(DEFAULT_GROUP);
  const indexes: number[] = [];
  {
    await using inspection = await format.inspect(directory);
    for await (const { index, header } of inspection.entries(group))
      if (header?.kind === EntryKind.Command) indexes.push(index);
  }
  const noop = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) };
  for (const index of indexes) await format.replaceEntry(directory, group, index, () => noop);
}
