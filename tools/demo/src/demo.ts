import {
  killLine,
  type LocalCluster,
  LocalFailure,
  type LocalNode,
  nodeTable,
  seconds,
  statusPageList,
} from '@lolraft/cli/local/internal';
import { RaftClient } from '@lolraft/raft-client';
import { type DemoOptions, LOCAL_KVS } from './local-kvs.js';
import { NumberedWrites } from './numbered-writes.js';
import { runScenario } from './run-scenario.js';
import { check, Steps, until } from './steps.js';
import { get, readNode } from './store-calls.js';

const PARALLEL = 64;
/** Acknowledged writes, one after the other, before and after the leader is killed. */
const SEQUENTIAL_WRITES = 100;

/** Kills the leader, then all nodes, and verifies every acknowledged write. Resolves with the exit code. */
export function runDemo(options: DemoOptions): Promise<number> {
  return runScenario(LOCAL_KVS, options, async (cluster, atEnd) => {
    const client = new RaftClient({ transport: cluster.transport, endpoints: cluster.endpoints, timeout: 30_000 });
    atEnd(() => client.close());
    await new Demo(cluster, client).run(options.writes);
  });
}

class Demo {
  readonly #cluster: LocalCluster;
  readonly #client: RaftClient;
  readonly #writes: NumberedWrites;
  readonly #steps = new Steps();

  constructor(cluster: LocalCluster, client: RaftClient) {
    this.#cluster = cluster;
    this.#client = client;
    this.#writes = new NumberedWrites(client);
  }

  async run(writes: number): Promise<void> {
    const cluster = this.#cluster;
    const count = cluster.nodes.length;
    await this.#steps.run(
      count === 1 ? 'one node starts, and leads' : `${count} nodes start, and one leads`,
      async () => {
        await cluster.start();
        return `leader ${this.#leader().id}`;
      },
    );
    console.log(`\n${nodeTable(cluster.nodes)}\n\n${statusPageList(cluster)}\n`);
    await this.#steps.run(`${writes} keys are written, ${PARALLEL} at a time`, async () => {
      await this.#writes.many(writes, PARALLEL);
      check(this.#writes.acknowledged === writes, `only ${this.#writes.acknowledged} were acknowledged`);
      return undefined;
    });
    await this.#steps.run('all of them are read back', () => this.#readBack(writes));
    if (count >= 3) await this.#failover();
    else console.log('  (with fewer than three nodes, the leader cannot be killed)');
    await this.#steps.run('every node has every acknowledged write, once', () => this.#checkAll());
    await this.#steps.run(
      count === 1 ? 'it is killed and started again' : `all ${count} nodes are killed at once and started again`,
      async () => {
        await Promise.all(cluster.nodes.map(({ id }) => cluster.kill(id)));
        await Promise.all(cluster.nodes.map(({ id }) => cluster.startNode(id)));
        await cluster.whenLed();
        return `leader ${this.#leader().id}`;
      },
    );
    await this.#steps.run('every node still has every acknowledged write, and the cluster serves', async () => {
      const served = await this.#writes.untilServed();
      return `${await this.#checkAll()}; the next write took ${seconds(served)}`;
    });
  }

  async #failover(): Promise<void> {
    const cluster = this.#cluster;
    const victim = this.#leader();
    const streaming = new AbortController();
    const stream = this.#writes.until(streaming.signal);
    try {
      await this.#waitForWrites(SEQUENTIAL_WRITES);
      await this.#steps.run(`the leader is killed (${killLine(victim)}) under a stream of writes`, async () => {
        await cluster.kill(victim.id);
        await this.#waitForWrites(1);
        return 'until the next acknowledged write';
      });
      await this.#waitForWrites(SEQUENTIAL_WRITES);
    } finally {
      streaming.abort();
      await stream;
    }
    await cluster.whenLed();
    check(this.#leader().id !== victim.id, 'the killed node is still reported as leader');
    console.log(`    ${this.#leader().id} leads now, in term ${String(this.#leader().status?.term)}`);
    await this.#steps.run(`${victim.id} starts again and catches up`, async () => {
      await cluster.startNode(victim.id);
      await cluster.whenLed();
      await readNode(cluster.transport, victim.address, this.#writes.lastIndex);
      return undefined;
    });
  }

  #leader(): LocalNode {
    const { leader } = this.#cluster;
    if (leader === undefined) throw new LocalFailure('no node leads');
    return leader;
  }

  /** Waits until `count` more writes have been acknowledged. */
  async #waitForWrites(count: number): Promise<void> {
    const goal = this.#writes.acknowledged + count;
    await until(() => this.#writes.acknowledged >= goal, 'more writes are acknowledged', 1);
  }

  async #readBack(writes: number): Promise<undefined> {
    let next = 1;
    const reader = async (): Promise<void> => {
      while (next <= writes) {
        const { key, value } = NumberedWrites.pair(next++);
        const found = await get(this.#client, key);
        check(found === value, `${key} holds ${String(found)}, not ${value}`);
      }
    };
    await Promise.all(Array.from({ length: PARALLEL }, reader));
    return undefined;
  }

  async #checkAll(): Promise<string> {
    const { nodes, transport } = this.#cluster;
    for (const { id, address } of nodes) {
      const problem = await this.#writes.problemOn(transport, address, false);
      check(problem === undefined, `${id}: ${problem ?? ''}`);
    }
    return `${this.#writes.acknowledged} writes`;
  }
}
