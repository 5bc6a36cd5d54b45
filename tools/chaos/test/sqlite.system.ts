import { rm } from 'node:fs/promises';
import path from 'node:path';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { prepareSqlite, quickProgram, Random, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, type DeclaredClient } from 'lolraft';
import { describe, it } from 'mocha';
import { ChaosCluster } from '../src/cluster/chaos-cluster.js';
import { checkComparisons } from '../src/cluster/comparisons.js';
import { OWN_RUNTIME } from '../src/cluster/runtimes.js';
import { APP_FAULTS, type Fault } from '../src/faults/fault.js';
import { runNemesis } from '../src/faults/nemesis.js';
import { orders } from './support/orders.js';

const ORDERS = { name: 'orders', file: await quickProgram(new URL('support/orders-node.js', import.meta.url)) };
/** Both are set by `npm run soak`. */
const SECONDS = Number(process.env['LOL_CHAOS_SECONDS'] ?? 5);
const SEED = Number(process.env['LOL_CHAOS_SEED'] ?? 1);
const CUSTOMERS = 8;
const BOUND = 120_000;

/** Always the same node, so that a peer has the rows. */
function loseFile(cluster: ChaosCluster): Fault {
  return {
    what: 'n3 loses app.db',
    begin: async () => {
      await cluster.kill('n3');
      await rm(path.join(cluster.directoryOf('n3'), 'state', DEFAULT_GROUP, 'app.db'), { force: true });
    },
    end: () => cluster.launch('n3'),
  };
}

/** The only writer of its count, so it knows what each response must be. */
class Customer {
  placed = 0;
  readonly #client: DeclaredClient<typeof orders>;
  readonly #id: number;

  constructor(client: DeclaredClient<typeof orders>, id: number) {
    this.#client = client;
    this.#id = id;
  }

  async run(signal: AbortSignal): Promise<void> {
    const place = (isValid: boolean): Promise<number> => this.#client.commands.place({ customer: this.#id, isValid });
    while (!signal.aborted) {
      expect(await place(true), 'the count after a command').to.equal(++this.placed);
      if (this.placed % 5 !== 0) continue;
      expect(await place(false).catch((error: unknown) => error)).to.have.property('appCode', 'SQLITE_CONSTRAINT');
      await this.check();
    }
  }

  async check(): Promise<void> {
    expect(await this.#client.queries.placed(this.#id), 'the count of a query').to.equal(this.placed);
  }
}

describe('an app in SQLite under faults', function () {
  this.timeout(900_000 + SECONDS * 1_000);

  it(`applies each command and timer once, and its replicas agree, with seed ${SEED}`, async () => {
    await prepareSqlite();
    const runtimes = { ...OWN_RUNTIME, current: ORDERS };
    await using cluster = await ChaosCluster.start({ nodes: 3, serve: [], runtimes });
    await using client = connect(orders, cluster.addresses, { timeout: BOUND });
    const customers = Array.from({ length: CUSTOMERS }, (_, id) => new Customer(client, id));
    const counts = (): number[] => customers.map(({ placed }) => placed);
    const checkCounts = (): Promise<unknown> => Promise.all(customers.map((customer) => customer.check()));
    await checkCounts();

    const end = new AbortController();
    const timer = setTimeout(() => end.abort(), SECONDS * 1_000);
    const log = (line: string): void => console.log(`      ${line}`);
    const tasks = [
      runNemesis(cluster, new Random(SEED), counts, end.signal, log, [...APP_FAULTS, [2, loseFile]]),
      ...customers.map((customer) => customer.run(end.signal)),
    ];
    try {
      await Promise.all(tasks);
    } finally {
      clearTimeout(timer);
      end.abort();
      // The end of a fault must not start a node after the cluster has stopped.
      await Promise.allSettled(tasks);
    }

    await checkComparisons(cluster, BOUND);
    await checkCounts();
    const total = counts().reduce((sum, count) => sum + count);
    await until(async () => (await client.queries.expired()) === total, 'each timer has fired once');
    log(`${total} commands and timers, ${cluster.comparisons} comparisons`);
  });
});
