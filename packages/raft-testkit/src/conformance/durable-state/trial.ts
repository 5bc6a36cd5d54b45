import { type ConformanceCase, testCase } from '../case.js';
import { check, same } from '../checks.js';
import { drain, entryOf, snapshotOf } from './app-calls.js';
import { type Reference, Replica } from './replica.js';
import type { DurableStateFactory } from './suite.js';

const COMMANDS = 40;

/** The replicas of one case. */
export class Trial {
  readonly #factory: DurableStateFactory;
  readonly #reference: Reference = { commands: [], states: [] };
  readonly #replicas: Replica[] = [];

  constructor(factory: DurableStateFactory) {
    this.#factory = factory;
  }

  /** Starts an empty replica on a new fixture. */
  async replica(): Promise<Replica> {
    const replica = new Replica(this.#factory, await this.#factory.create(), this.#reference);
    this.#replicas.push(replica);
    await replica.restart();
    await replica.app.install(undefined);
    return replica;
  }

  async recordReference(): Promise<void> {
    const { commands, states } = this.#reference;
    const replica = await this.replica();
    states.push(await replica.readState());
    for (let n = 1; n <= COMMANDS; n++) {
      commands.push({ ...entryOf(n), payload: this.#factory.command(n, replica.app) });
      await replica.applyUpTo(n);
      states.push(await replica.readState());
    }
    check(!same(states[COMMANDS / 2], states[COMMANDS]), 'the commands of the factory must keep changing the state');
  }

  /** The snapshot of another replica after `count` commands. */
  async peerSnapshot(count: number): Promise<Uint8Array> {
    const peer = await this.replica();
    await peer.recordAt(count);
    return drain(snapshotOf(peer.app));
  }

  async end(): Promise<void> {
    await Promise.all(this.#replicas.map((replica) => replica.stop().finally(() => replica.fixture.destroy())));
  }
}

/** The bodies of cases by title. Each gets an empty replica. */
export type Cases = Readonly<Record<string, (replica: Replica, trial: Trial) => Promise<void>>>;

export function casesOf(factory: DurableStateFactory, cases: Cases): ConformanceCase[] {
  return Object.entries(cases).map(([title, body]) =>
    testCase(title, async () => {
      const trial = new Trial(factory);
      try {
        await trial.recordReference();
        await body(await trial.replica(), trial);
      } finally {
        await trial.end();
      }
    }),
  );
}
