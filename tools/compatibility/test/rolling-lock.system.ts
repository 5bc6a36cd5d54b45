import { createRequire } from 'node:module';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { connect, type LockClient } from '@lolraft/lock-client';
import { makeLeader, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { RaftClient, WsClientTransport } from 'lolraft';
import { describe, it } from 'mocha';
import { ROOT } from '../src/fixtures.js';
import { IDS, RELEASED } from './support/rolling.js';

/** Sessions outlast each restart, and a keep-alive soon tells a client of the raise. */
const OPTIONS = { timeout: 120_000, ttl: 30_000 };
/** More requests than a session could have before cluster version 11. */
const MANY = Array.from({ length: 1_100 }, (_, at) => `other ${at}`);

async function releasedClient(checkout: string, addresses: readonly string[]): Promise<LockClient> {
  const file = createRequire(path.join(checkout, 'package.json')).resolve('@lolraft/lock-client');
  const released = (await import(pathToFileURL(file).href)) as { connect: typeof connect };
  return released.connect(addresses, { ...OPTIONS, owner: 'old' });
}

/** Tasks that take turns with one mutex, and check exclusion and the order of tokens. */
class Load {
  isOver = false;
  readonly #turns: number[] = [];
  #isInside = false;
  #token = 0;

  async run(client: LockClient): Promise<void> {
    const task = this.#turns.push(0) - 1;
    for (let turns = 1; !this.isOver; turns++) {
      await using lock = await client.acquire('hot');
      expect(this.#isInside, 'another task holds the lock').to.equal(false);
      expect(lock.token).to.be.above(this.#token);
      [this.#isInside, this.#token] = [true, lock.token];
      await setTimeout(10);
      this.#isInside = false;
      this.#turns[task] = turns;
    }
  }

  async progress(): Promise<void> {
    const before = [...this.#turns];
    await until(() => before.every((turns, task) => (this.#turns[task] ?? 0) > turns + 2), 'each task has had turns');
  }
}

(RELEASED === undefined ? describe.skip : describe)('lock on a mix of the released build and this one', () => {
  it('serves the clients of both builds through a rolling upgrade and the raise', async () => {
    await using cluster = await new ProcessCluster().add(...IDS);
    const start = (id: string, checkout: string) =>
      cluster.start(id, cluster.serveCommand(path.join(checkout, 'apps/lock/bin/lock.cjs'), id));
    await Promise.all(IDS.map((id) => start(id, RELEASED ?? '')));
    const endpoints = cluster.addresses;
    await using admin = new RaftClient({ transport: new WsClientTransport(), endpoints, timeout: OPTIONS.timeout });
    await using old = await releasedClient(RELEASED ?? '', endpoints);
    await using worker = connect(endpoints, { ...OPTIONS, owner: 'new' });
    await using standby = connect(endpoints, OPTIONS);

    const chief = await old.campaign('chief');
    const campaign = standby.campaign('chief');
    const queueOfChief = async () => (await worker.describe('chief'))?.waiting ?? [];
    await until(async () => (await queueOfChief()).length === 1, 'the standby waits');
    const queue = await queueOfChief();

    const load = new Load();
    const deploy = async (id: string, checkout: string, signal: 'SIGTERM' | 'SIGKILL') => {
      await cluster.node(id).process?.stop(signal);
      await start(id, checkout);
      await makeLeader(admin, id as never);
      await load.progress();
    };
    const operate = async () => {
      await load.progress();
      await deploy('n1', ROOT, 'SIGTERM');
      await deploy('n2', ROOT, 'SIGKILL');
      await deploy('n3', ROOT, 'SIGTERM');
      // The release still replays all that the new leaders have written.
      for (const checkout of [RELEASED ?? '', ROOT]) await deploy('n3', checkout, 'SIGKILL');
      expect((await admin.status()).clusterVersion).to.equal(10);
      expect((await worker.quotas()).quotas.sessionRequests).to.equal(1_024);

      await admin.raiseClusterVersion(11);
      await load.progress();
      await until(async () => {
        const waiting = (await worker.describe('hot'))?.waiting ?? [];
        return waiting.filter(({ owner }) => owner === 'new').length > 1;
      }, 'each task of the new client has its own place');
      await deploy('n1', ROOT, 'SIGKILL');
    };
    const tasks = [worker, worker, worker, worker, old, old].map((client) => load.run(client));
    await Promise.all([operate(), ...tasks].map((each) => each.finally(() => (load.isOver = true))));

    const locks = await Promise.all(MANY.map((name) => standby.acquire(name)));
    await Promise.all(locks.map((lock) => lock.release()));
    expect(await queueOfChief(), 'the standby has kept its place').to.deep.equal(queue);
    const { token } = chief;
    await chief.release();
    expect((await campaign).token).to.be.above(token);
  });
});
