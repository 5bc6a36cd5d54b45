import type { Command } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { findFault } from '../../src/machine/state/check.js';
import { digest } from '../../src/machine/state/digest.js';
import * as arbitrary from '../support/arbitraries.js';
import { runs } from '../support/load.js';

/** Applies commands in batches of these sizes in turn. @returns all responses, and the state. */
function apply(commands: readonly Command[], sizes: readonly number[]): readonly unknown[] {
  const app = new KvsApp();
  const responses: string[] = [];
  for (let at = 0, turn = 0; at < commands.length; turn++) {
    const size = sizes[turn % sizes.length]!;
    const batch = commands.slice(at, at + size).map((command, i) => {
      const index = at + i + 1;
      return { index, term: 1, time: 0, payload: encodeCommand(command) };
    });
    responses.push(...app.apply(batch).map((response) => Buffer.from(response).toString('hex')));
    at += size;
  }
  return [...responses, digest(app.store), app.store.compactRevision, app.store.history.bytes];
}

describe('batches of commands', function () {
  this.timeout(60_000);

  it('do not affect the responses, the state, or the retained history', () => {
    const tight = fc.record({
      type: fc.constant('setRetention' as const),
      revisions: fc.integer({ min: 1, max: 8 }),
      bytes: fc.integer({ min: 0, max: 2_000 }),
    });
    const some = fc.oneof(
      { weight: 9, arbitrary: arbitrary.command },
      { weight: 3, arbitrary: arbitrary.put },
      { weight: 1, arbitrary: tight },
    );
    let dropped = 0;
    const same = fc.property(fc.array(some, { maxLength: 60, size: 'max' }), (input) => {
      const commands = input.filter((command) => findFault(command) === undefined);
      const oneByOne = apply(commands, [1]);
      expect(apply(commands, [commands.length || 1])).to.deep.equal(oneByOne);
      expect(apply(commands, [2, 5, 3])).to.deep.equal(oneByOne);
      if ((oneByOne.at(-2) as number) > 0) dropped++;
    });
    fc.assert(same, runs(200));
    expect(dropped).to.be.above(20);
  });
});
