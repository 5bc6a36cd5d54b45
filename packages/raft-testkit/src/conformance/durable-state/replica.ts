import type { AppliedCommand, AppliedPosition, DurableState, RaftApp } from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import { check, equal } from '../checks.js';
import { applyBatch, drain, indexAfter, type Saved, saved, snapshotOf } from './app-calls.js';
import type { DurableStateFactory, DurableStateFixture } from './suite.js';

const BATCH_SIZE = 3;

/** The commands of a case, and the results of a replica that never restarts. `states[n]` follows `n` commands. */
export interface Reference {
  readonly commands: AppliedCommand[];
  readonly states: unknown[];
}

export interface SavedCheckpoint extends Saved {
  readonly position: AppliedPosition | undefined;
}

/** Calls the apps of one fixture as a node would, and compares their state with the reference. */
export class Replica {
  readonly fixture: DurableStateFixture;
  readonly #factory: DurableStateFactory;
  readonly #reference: Reference;
  /** The responses that `apply` has returned, by index. */
  readonly #responses = new Map<number, Uint8Array>();
  #app: RaftApp | undefined;
  /** The number of commands in the state. */
  #count = 0;

  constructor(factory: DurableStateFactory, fixture: DurableStateFixture, reference: Reference) {
    this.#factory = factory;
    this.fixture = fixture;
    this.#reference = reference;
  }

  get app(): RaftApp {
    check(this.#app !== undefined, 'the app is closed');
    return this.#app;
  }

  get durable(): DurableState {
    const { durableState } = this.app;
    check(durableState !== undefined, 'the app has no durableState');
    return durableState;
  }

  get position(): AppliedPosition | undefined {
    const position = this.durable.applied?.position();
    return position && { id: position.id, index: position.index, term: position.term };
  }

  async stop(how: 'close' | 'powerLoss' = 'close'): Promise<void> {
    if (this.#app === undefined) return;
    this.#app = undefined;
    await this.fixture[how]?.();
  }

  /** Creates a new app, which has no state until `install` or `open`. */
  async restart(how: 'close' | 'powerLoss' = 'close'): Promise<void> {
    await this.stop(how);
    this.#app = await this.fixture.open();
  }

  readState(): unknown {
    const { app } = this;
    if (this.#factory.readState !== undefined) return this.#factory.readState(app);
    return drain(app.comparison?.state?.() ?? snapshotOf(app));
  }

  async checkState(when: string): Promise<void> {
    const what = `the state ${when} is not that of ${this.#count} commands`;
    equal(await this.readState(), this.#reference.states[this.#count], what);
  }

  async install(snapshot: Saved | undefined): Promise<void> {
    await this.app.install(snapshot);
    this.#count = snapshot?.count ?? 0;
    await this.checkState('after install()');
  }

  async applyUpTo(count: number): Promise<void> {
    while (this.#count < count) {
      const batch = this.#reference.commands.slice(this.#count, Math.min(count, this.#count + BATCH_SIZE));
      const responses = await applyBatch(this.app, batch);
      equal(responses.length, batch.length, 'the number of responses');
      batch.forEach(({ index }, i) => this.#responses.set(index, copyBytes(responses[i] as Uint8Array)));
      this.#count += batch.length;
    }
  }

  /** Applies commands while no cluster version allows a checkpoint. Returns the number of commands in the state. */
  async applyUntilDurable(): Promise<number> {
    while (this.durable.sinceClusterVersion === Infinity) {
      check(this.#count < this.#reference.commands.length, 'sinceClusterVersion never allows a checkpoint');
      await this.applyUpTo(this.#count + 1);
    }
    return this.#count;
  }

  /** Takes a checkpoint without recording it. Applies commands up to `meanwhile` before and during its sync. */
  async checkpoint(meanwhile = this.#count): Promise<SavedCheckpoint> {
    const { position } = this;
    const count = this.#count;
    const checkpoint = this.durable.checkpoint(indexAfter(count));
    await this.applyUpTo((count + meanwhile) >> 1);
    await Promise.all([checkpoint.sync(), this.applyUpTo(meanwhile)]);
    return { ...saved(count, await drain(checkpoint)), position };
  }

  /** Applies commands up to `count`, and makes a checkpoint there the base of the log. */
  async recordAt(count: number, meanwhile = count): Promise<SavedCheckpoint> {
    await this.applyUpTo(count);
    const checkpoint = await this.checkpoint(meanwhile);
    this.durable.checkpointRecorded?.(checkpoint.index);
    return checkpoint;
  }

  async open(checkpoint: SavedCheckpoint): Promise<void> {
    await this.durable.open(checkpoint);
    await this.checkOpened(checkpoint);
  }

  /** Checks the position, the stored responses and the state. */
  async checkOpened(checkpoint: SavedCheckpoint): Promise<void> {
    this.#count = this.#countAfterOpen(checkpoint);
    const { applied } = this.durable;
    const ahead = this.#reference.commands.slice(checkpoint.count, this.#count);
    // A node reads its log in other batches than it applied.
    while (applied !== undefined && ahead.length > 0) {
      const batch = ahead.splice(0, BATCH_SIZE + 1);
      const expected = batch.map(({ index }) => this.#responses.get(index));
      equal(await applied.responses(batch), expected, 'responses() differs from what apply() returned');
    }
    await this.checkState('after open()');
  }

  #countAfterOpen({ position: synced, count }: SavedCheckpoint): number {
    const { position } = this;
    if (position === undefined || synced === undefined) return count;
    const { id, index, term } = position;
    equal(id, synced.id, 'the id of the files after open()');
    if (index === synced.index && term === synced.term) return count;
    const found = 1 + this.#reference.commands.findIndex((each) => each.index === index && each.term === term);
    check(found > count, `the position (${index}, term ${term}) is no command since the synced entry ${synced.index}`);
    return found;
  }

  /** Checks that the files are still usable: applies the remaining commands, and restarts from a new checkpoint. */
  async finish(): Promise<void> {
    const checkpoint = await this.recordAt(this.#reference.commands.length);
    await this.checkState('at the end');
    await this.restart();
    await this.open(checkpoint);
  }
}
