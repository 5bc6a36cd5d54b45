import { readFileSync, writeFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { Command } from '@lolraft/kvs-client';
import { encodeQuery } from '@lolraft/kvs-client/internal';
import type { Checkpoint, SnapshotSource } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import * as arbitrary from '../support/arbitraries.js';
import { runs } from '../support/load.js';
import { changesOf, storedAs } from '../support/states.js';
import { applyTo, bytesOf, Replica } from './support.js';

const ACTIONS = ['checkpoint', 'record', 'abandon', 'crash', 'view', 'readView', 'defragment', 'install'] as const;

/** A state that a start can open. */
interface Base {
  readonly index: number;
  /** The bytes that survive a power loss, by file. */
  readonly sizes: ReadonlyMap<string, number>;
  readonly open: () => Promise<void>;
}

/** Gives the values of all puts this size. */
function sized(command: Command, size: number, fill: number): Command {
  if (command.type === 'put' && command.value.length > 0) return { ...command, value: Buffer.alloc(size, fill) };
  if (command.type !== 'txn') return command;
  const success = command.success.map((one) =>
    one.type === 'put' && one.value.length > 0 ? { ...one, value: Buffer.alloc(size, fill) } : one,
  );
  return { ...command, success };
}

/** A replica with files, and one in memory that never restarts. */
class Pair {
  readonly model = new KvsApp();
  readonly #replica: Replica;
  readonly #log: Command[] = [];
  readonly #views: (readonly [SnapshotSource, SnapshotSource])[] = [];
  #base: Base;
  #begun: (Omit<Base, 'open'> & { readonly checkpoint: Checkpoint }) | undefined;

  constructor(replica: Replica) {
    this.#replica = replica;
    this.#base = { index: 0, sizes: new Map(), open: () => replica.app.install(undefined) };
  }

  apply(command: Command): void {
    const index = this.#log.push(command);
    expect(applyTo(this.#replica.app, command, index).equals(applyTo(this.model, command, index))).to.equal(true);
  }

  checkpoint(): void {
    if (this.#begun !== undefined) return;
    const checkpoint = this.#replica.durable.checkpoint();
    const sizes = new Map(this.#replica.app.store.history.values?.segments.map(({ path, size }) => [path, size]));
    this.#begun = { checkpoint, sizes, index: this.#log.length };
  }

  async record(): Promise<void> {
    const begun = this.#begun;
    if (begun === undefined) return;
    this.#begun = undefined;
    const stored = storedAs(await bytesOf(begun.checkpoint));
    this.#base = { ...begun, open: () => this.#replica.durable.open(stored) };
    this.#replica.durable.checkpointRecorded();
  }

  abandon(): void {
    this.#begun?.checkpoint.release?.();
    this.#begun = undefined;
  }

  /** Overwrites all bytes that the base has not synced. */
  async crash(): Promise<void> {
    const app = this.#replica.kill();
    this.abandon();
    this.#views.length = 0;
    for (const file of this.#replica.files) {
      const synced = this.#base.sizes.get(file);
      writeFileSync(file, synced === undefined ? 'torn' : readFileSync(file).fill(0xee, synced));
    }
    await this.#base.open();
    for (const [i, command] of this.#log.entries()) if (i >= this.#base.index) applyTo(app, command, i + 1);
  }

  view(): void {
    this.#views.push([this.#replica.app.snapshot(), this.model.snapshot()]);
  }

  async readView(): Promise<void> {
    for (const [own, expected] of this.#views.splice(0))
      expect((await bytesOf(own)).equals(await bytesOf(expected))).to.equal(true);
  }

  async defragment(): Promise<void> {
    const done = this.#replica.durable.defragment();
    // A rewrite waits for an open checkpoint.
    await (this.#begun === undefined ? done : setImmediate());
  }

  async install(): Promise<void> {
    this.abandon();
    const stored = storedAs(await bytesOf(this.model.snapshot()));
    this.#base = { index: this.#log.length, sizes: new Map(), open: () => this.#replica.app.install(stored) };
    await this.#base.open();
  }

  async check(): Promise<void> {
    const { app, warnings } = this.#replica;
    this.view();
    await this.readView();
    expect(await bytesOf(app.comparison.state?.())).to.deep.equal(await bytesOf(this.model.comparison.state?.()));
    const { live, history } = app.store;
    const versions = Array.from({ length: live.size }, (_, i) => live.at(i));
    versions.push(...changesOf(history).map(({ replaced }) => replaced));
    const referenced = versions.reduce((sum, one) => sum + (one?.isReference === true ? one.valueLength : 0), 0);
    expect(history.values?.usedBytes).to.equal(referenced);
    expect(warnings).to.deep.equal([]);
  }
}

describe('a store with files, against one in memory', () => {
  it('gives the same bytes through checkpoints, rewrites, installs and crashes', async () => {
    const step = fc.record({
      command: fc.oneof(arbitrary.command, arbitrary.put),
      size: fc.constantFrom(64, 65, 1024, 1025, 2000, 9000),
      query: arbitrary.query,
      action: fc.option(fc.constantFrom(...ACTIONS), { freq: 2 }),
    });
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 100, size: 'max' }), async (steps) => {
        using replica = await Replica.start();
        const pair = new Pair(replica);
        for (const [i, { command, size, query, action }] of steps.entries()) {
          pair.apply(sized(command, size, i));
          if (action !== null) await pair[action]();
          const request = encodeQuery(query);
          expect(Buffer.compare(replica.app.query(request), pair.model.query(request))).to.equal(0);
        }
        await pair.check();
        await pair.crash();
        await pair.check();
      }),
      runs(60),
    );
  }).timeout(300_000);
});
