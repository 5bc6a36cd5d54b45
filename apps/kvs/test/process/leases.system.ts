import { getKey, KvsClient, type Lease, putKey } from '@lolraft/kvs-client';
import { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '@lolraft/tool-process-kit';
import { describe, it } from 'mocha';
import { LOAD } from '../support/load.js';
import { Fleet } from './support/fleet.js';

const INITIAL_MEMBERS = ['n1', 'n2', 'n3'];
const TTL = 6_000;
/** Milliseconds between two checks of all leases. The pause leaves CPU time for the nodes. */
const PAUSE = 200 / LOAD;

interface Owner {
  readonly lease: Lease;
  readonly keys: readonly string[];
}

/** Owners of leases with two keys each, and a loop that checks that the keys exist. */
class Owners implements AsyncDisposable {
  readonly client: KvsClient;
  readonly violations: string[] = [];
  readonly #owners: Owner[] = [];
  readonly #stop = new AbortController();
  readonly #watching: Promise<void>;
  checks = 0;

  constructor(fleet: Fleet) {
    const endpoints = fleet.addressesOf(...INITIAL_MEMBERS);
    this.client = new KvsClient({ transport: fleet.transport, endpoints, timeout: 60_000 });
    this.#watching = this.#watch();
  }

  async add(): Promise<Owner> {
    const lease = await this.client.leases.hold(TTL);
    const keys = ['a', 'b'].map((name) => `${lease.id}/${name}`);
    await this.client.txn(
      [],
      keys.map((key) => putKey(key, 'here', false, { lease: lease.id })),
    );
    const owner = { lease, keys };
    this.#owners.push(owner);
    return owner;
  }

  /** How many keys of an owner exist, in one atomic read. */
  async count({ keys }: Pick<Owner, 'keys'>): Promise<number> {
    const { results } = await this.client.txn([], keys.map(getKey));
    return results.reduce((sum, result) => sum + (result.type === 'range' ? result.count : 0), 0);
  }

  async #watch(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      for (const owner of this.#owners) {
        try {
          const present = await this.count(owner);
          this.checks++;
          // Checked after the response: a lease that is alive now was alive during the read.
          if (present < 2 && owner.lease.isAlive)
            this.violations.push(`${owner.lease.id} lives, and has ${present} keys`);
          if (present === 1) this.violations.push(`${owner.lease.id} has lost one key, and not the other`);
        } catch (error) {
          if (!(error instanceof RaftError)) throw error;
        }
      }
      await sleep(PAUSE);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await this.#watching;
    await this.client.close();
  }
}

describe('leases in real processes', function () {
  this.timeout(300_000);

  it('delete their keys atomically and never early, whether the leader is killed or paused', async () => {
    await using fleet = await Fleet.bootstrap(INITIAL_MEMBERS);
    await using owners = new Owners(fleet);
    await using forgetful = new KvsClient({
      transport: fleet.transport,
      endpoints: fleet.addressesOf(...INITIAL_MEMBERS),
    });
    for (let i = 0; i < 5; i++) await owners.add();
    const leader = async (): Promise<string> => String((await owners.client.status()).leader);

    /** Keys of a lease that nobody renews. */
    const forget = async (): Promise<Pick<Owner, 'keys'>> => {
      const { id } = await forgetful.leases.grant(TTL);
      const keys = [`${id}/a`, `${id}/b`];
      for (const key of keys) await forgetful.put(key, 'here', { lease: id });
      return { keys };
    };

    const killed = await leader();
    const first = await forget();
    await fleet.kill(killed);
    await until(async () => (await owners.count(first)) === 0, 'a new leader expires unrenewed leases');
    await fleet.start(killed);

    const paused = await leader();
    const second = await forget();
    const { process } = fleet.node(paused);
    process?.kill('SIGSTOP');
    try {
      // The paused node resumes with expired deadlines, after another node has become leader.
      await until(async () => (await leader()) !== paused, 'another node leads');
      await until(async () => (await owners.count(second)) === 0, 'the time of a lease is over');
    } finally {
      process?.kill('SIGCONT');
    }
    const seen = owners.checks;
    await until(() => owners.checks > seen + 20, 'they are looked at');
    expect(owners.violations).to.deep.equal([]);
    await owners.add();
    expect(owners.violations).to.deep.equal([]);
  });
});
