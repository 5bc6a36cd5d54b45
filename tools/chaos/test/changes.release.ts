import { RaftError } from '@lolraft/raft-core';
import type { MapInput, MapOutput } from '@lolraft/raft-testkit';
import { quickProgram, Random } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, type DeclaredClient } from 'lolraft';
import { describe, it } from 'mocha';
import { ChaosCluster } from '../src/cluster/chaos-cluster.js';
import { checkComparisons } from '../src/cluster/comparisons.js';
import { OWN_RUNTIME } from '../src/cluster/runtimes.js';
import { APP_FAULTS } from '../src/faults/fault.js';
import { checkHistory } from '../src/load/epochs.js';
import type { MapOperation } from '../src/load/map-operation.js';
import { type Cell, STAMPED_MAPS } from './support/stamped-map.js';
import { BOUND, log, runUnderFaults, SECONDS, SEED, SQLITE_FAULTS } from './support/under-faults.js';

const MAP = { name: 'map', file: await quickProgram(new URL('support/stamped-map-node.js', import.meta.url)) };
const CLIENTS = 4;
const CALLS_PER_CLIENT = 25;

type Client = DeclaredClient<(typeof STAMPED_MAPS)[keyof typeof STAMPED_MAPS]>;

/** The calls of all clients on one key. */
class Round {
  readonly history: MapOperation[] = [];
  readonly #key: string;
  /** The stamp of each value. Two stamps for one value would show a run of a command that was not committed. */
  readonly #stamps = new Map<string | null, string>();
  #lastValue: string | null = null;
  #calls = 0;

  constructor(key: string) {
    this.#key = key;
  }

  async call(client: Client, process: string, type: MapInput['type'], timeout: number): Promise<void> {
    const input = { type, key: this.#key, value: `${++this.#calls}`, expected: this.#lastValue };
    const called = performance.now();
    try {
      const output = await this.#send(client, input, timeout);
      this.history.push({ process, input, output, called, returned: performance.now() });
    } catch (error) {
      if (!(error instanceof RaftError) || timeout === BOUND) throw error;
      if (error.outcome !== 'not_applied')
        this.history.push({ process, input, output: undefined, called, returned: Infinity });
    }
  }

  async #send({ commands, queries }: Client, input: MapInput, timeout: number): Promise<MapOutput> {
    if (input.type === 'get') return { value: this.#valueOf(await queries.get(input.key, { timeout })) };
    const { found, stored } = await commands.write(input, { timeout });
    this.#lastValue = this.#valueOf(stored ?? found);
    return { value: this.#valueOf(found), done: stored !== undefined };
  }

  #valueOf(cell: Cell | undefined): string | null {
    if (cell === undefined) return null;
    const { value, stamp } = cell;
    expect(stamp, `the stamp of ${value} in ${this.#key}`).to.equal(this.#stamps.get(value) ?? stamp);
    this.#stamps.set(value, stamp);
    return value;
  }
}

describe('a nondeterministic app under faults', function () {
  this.timeout(900_000 + SECONDS * 1_000);

  for (const [kind, app] of Object.entries(STAMPED_MAPS))
    it(`is linearizable in ${kind}, and its replicas agree, with seed ${SEED}`, async () => {
      const runtimes = { ...OWN_RUNTIME, current: MAP };
      await using cluster = await ChaosCluster.start({ nodes: 3, serve: [kind], runtimes });
      const clients = Array.from({ length: CLIENTS }, () => connect(app, cluster.addresses, { timeout: BOUND }));
      await using _ = {
        [Symbol.asyncDispose]: async () => {
          await Promise.all(clients.map((each) => each.close()));
        },
      };
      const random = new Random(SEED);
      const rounds: Round[] = [];
      const runRound = async (): Promise<void> => {
        const round = new Round(`key ${rounds.length}`);
        const use = async (client: Client, id: number): Promise<void> => {
          for (let i = 0; i < CALLS_PER_CLIENT; i++)
            await round.call(client, `${id}`, random.pick(['get', 'put', 'cas']), random.pick([300, 300, BOUND]));
        };
        await Promise.all(clients.map(use));
        rounds.push(round);
      };
      const load = async (signal: AbortSignal): Promise<void> => {
        while (!signal.aborted) await runRound();
      };
      await runRound();

      await runUnderFaults(cluster, kind === 'sqlite' ? SQLITE_FAULTS : APP_FAULTS, () => [rounds.length], [load]);

      await checkComparisons(cluster, BOUND);
      for (const round of rounds) {
        await round.call(clients[0]!, 'the end', 'get', BOUND);
        checkHistory(round.history);
      }
      log(`${rounds.length * CLIENTS * CALLS_PER_CLIENT} calls, ${cluster.comparisons} comparisons`);
    });
});
