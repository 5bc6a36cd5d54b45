import { quickProgram, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, type DeclaredClient } from 'lolraft';
import { describe, it } from 'mocha';
import { ChaosCluster } from '../src/cluster/chaos-cluster.js';
import { checkComparisons } from '../src/cluster/comparisons.js';
import { OWN_RUNTIME } from '../src/cluster/runtimes.js';
import { orders } from './support/orders.js';
import { BOUND, log, runUnderFaults, SECONDS, SEED, SQLITE_FAULTS } from './support/under-faults.js';

const ORDERS = { name: 'orders', file: await quickProgram(new URL('support/orders-node.js', import.meta.url)) };
const CUSTOMERS = 8;

/** A client that is the only writer of its order count, so it knows what each response must be. */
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
    const runtimes = { ...OWN_RUNTIME, current: ORDERS };
    await using cluster = await ChaosCluster.start({ nodes: 3, serve: [], runtimes });
    await using client = connect(orders, cluster.addresses, { timeout: BOUND });
    const customers = Array.from({ length: CUSTOMERS }, (_, id) => new Customer(client, id));
    const counts = (): number[] => customers.map(({ placed }) => placed);
    const checkCounts = (): Promise<unknown> => Promise.all(customers.map((customer) => customer.check()));
    await checkCounts();

    const loads = customers.map((customer) => customer.run.bind(customer));
    await runUnderFaults(cluster, SQLITE_FAULTS, counts, loads);

    await checkComparisons(cluster, BOUND);
    await checkCounts();
    const total = counts().reduce((sum, count) => sum + count);
    await until(async () => (await client.queries.expired()) === total, 'each timer has fired once');
    log(`${total} commands and timers, ${cluster.comparisons} comparisons`);
  });
});
