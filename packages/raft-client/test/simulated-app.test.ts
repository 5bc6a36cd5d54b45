import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { AppError, jsonCodec, type RaftApp, type TypedApp, typedApp } from '@lolraft/raft-core';
import { type ClientWorld, runSeed, type SeedOptions, SimulationError } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { RaftAppClient, RaftClient } from '../src/index.js';

type Counter = TypedApp<number, number, null>;

const codec = jsonCodec<number, number, null, number>();

function counter(change: (right: Counter) => Partial<Counter> = () => ({})): RaftApp {
  let sum = 0;
  const right: Counter = {
    apply: (amount) => (sum += amount),
    query: () => sum,
    snapshot: () => {
      const bytes = Buffer.from(String(sum));
      return { read: () => [bytes] };
    },
    install: async (snapshot) => {
      sum = snapshot === undefined ? 0 : Number(await text(snapshot.read()));
    },
  };
  return typedApp({ ...right, ...change(right) }, codec);
}

/** Adds 1 again and again, and passes each response to `check`. */
function adding(check: (sum: number, writes: number) => void = () => undefined) {
  return async ({ options, random, sleep, signal }: ClientWorld): Promise<void> => {
    const client = new RaftAppClient(new RaftClient(options), codec);
    for (let writes = 1; !signal.aborted; writes++) {
      check((await client.write(1)).value, writes);
      await sleep(random.between(0, 200));
    }
  };
}

const exact = adding((sum, writes) => assert.equal(sum, writes));

/** The error of the first seed that fails. */
async function firstFailure(options: SeedOptions): Promise<{ seed: number; error: SimulationError }> {
  for (let seed = 1; seed <= 20; seed++) {
    try {
      await runSeed(seed, options);
    } catch (error) {
      if (error instanceof SimulationError) return { seed, error };
      throw error;
    }
  }
  throw new Error('no seed fails');
}

describe("runSeed with a user's app and clients", () => {
  it('passes a correct app, and gives the same run for the same seed', async () => {
    for (const seed of [1, 2]) {
      const result = await runSeed(seed, { app: counter, clients: exact });
      expect(result.committed).to.be.above(10);
      expect(await runSeed(seed, { app: counter, clients: exact })).to.deep.equal(result);
    }
  });

  it('fails at a failed assertion, and says how to repeat the run', async () => {
    const { seed, error } = await firstFailure({
      app: counter,
      clients: adding((sum) => assert.ok(sum < 5, 'too many')),
    });
    expect(error.violation.rule).to.equal('client failed');
    expect(error.message).to.include('too many').and.include(`runSeed(${seed}, options)`);
  });

  it('finds an install that loses the state, and fails at the same moment again', async () => {
    const options = { app: () => counter(() => ({ install: () => undefined })), clients: adding() };
    const { seed, error } = await firstFailure(options);
    expect(error.violation.rule).to.equal('replicas differ');
    await assert.rejects(runSeed(seed, options), { violation: error.violation });
  });

  it('finds states that differ behind equal responses', async () => {
    let starts = 0;
    const app = (): RaftApp => {
      const factor = ++starts;
      return counter((right) => ({ apply: (amount, context) => 0 * right.apply(amount * factor, context) }));
    };
    expect((await firstFailure({ app, clients: adding() })).error.violation.rule).to.equal('replicas differ');
  });

  it('compares no snapshots if the app switches that off', async () => {
    let views = 0;
    const comparison = { snapshots: false, format: 'padded' };
    const padded = (right: Counter): Partial<Counter> => ({
      comparison,
      snapshot: () => {
        const bytes = Buffer.from(JSON.stringify(right.query(null)) + ' '.repeat(++views));
        return { read: () => [bytes] };
      },
    });
    await runSeed(1, { app: () => counter(padded), clients: exact });
    comparison.snapshots = true;
    await assert.rejects(runSeed(1, { app: () => counter(padded), clients: exact }), /replicas differ/);
  });

  for (const method of ['apply', 'snapshot', 'install'] as const) {
    it(`fails if ${method} throws`, async () => {
      const broken = (): never => {
        throw new TypeError('a bug of the app');
      };
      const { error } = await firstFailure({ app: () => counter(() => ({ [method]: broken })), clients: adding() });
      expect(error.violation.rule).to.equal('app failed');
      expect(error.message).to.include('TypeError: a bug of the app');
    });
  }

  it('passes an app that refuses commands and takes no snapshots', async () => {
    const refuse = (): never => {
      throw new AppError('FULL', 'no space');
    };
    const app = () => typedApp({ apply: refuse, query: () => 0, install: () => undefined }, codec);
    await runSeed(1, {
      app,
      clients: async ({ options, sleep, signal }) => {
        const client = new RaftAppClient(new RaftClient(options), app().codec);
        while (!signal.aborted) await assert.rejects(client.write(1), AppError).then(() => sleep(100));
      },
    });
  });

  it('fails if the clients never return', async () => {
    const run = runSeed(1, { nodes: 1, app: counter, clients: () => new Promise(() => undefined) });
    await assert.rejects(run, /the clients have not returned/);
  });

  it('refuses options that would test nothing', async () => {
    const shared = counter();
    for (const [options, message] of [
      [{ app: shared, clients: exact }, /function that makes a RaftApp/],
      [{ app: () => shared, clients: exact }, /new RaftApp at each call/],
      [{ app: () => undefined, clients: exact }, /must return a RaftApp/],
      [{ app: counter }, /clients must be/],
      [{ clients: exact }, /app must be/],
    ] as const)
      await assert.rejects(runSeed(1, options as SeedOptions), { code: 'INVALID_ARGUMENT', message });
  });
});
