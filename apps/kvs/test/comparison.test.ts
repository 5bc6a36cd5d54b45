import { encodeCommand } from '@lolraft/kvs-client/internal';
import type { AppliedCommand, SnapshotSource } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { KvsApp } from '../src/machine/app.js';
import * as arbitrary from './support/arbitraries.js';
import { storedAs } from './support/states.js';

async function bytesOf(source: SnapshotSource | undefined): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of source?.read() ?? []) pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const newApp = (): KvsApp => new KvsApp({ quotaBytes: 1024 * 1024 });

describe('the comparison of stores', () => {
  it('gets the same bytes from a replica with other batches that is restored in between', async () => {
    const step = fc.record({ command: arbitrary.command, then: fc.constantFrom('go on', 'go on', 'apply', 'restore') });
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 10, maxLength: 60 }), async (steps) => {
        const entries = steps.map(({ command }, i) => ({
          index: i + 1,
          term: 1,
          time: 0,
          payload: encodeCommand(command),
        }));
        const steady = newApp();
        const expected = entries.flatMap((entry) => steady.apply([entry]).map(hex));
        let other = newApp();
        const responses: string[] = [];
        const batch: AppliedCommand[] = [];
        for (const [i, entry] of entries.entries()) {
          batch.push(entry);
          if (steps[i]?.then === 'go on') continue;
          responses.push(...other.apply(batch.splice(0)).map(hex));
          if (steps[i]?.then !== 'restore') continue;
          const snapshot = storedAs(await bytesOf(other.snapshot()));
          other = newApp();
          await other.install(snapshot);
        }
        responses.push(...other.apply(batch).map(hex));
        expect(responses).to.deep.equal(expected);
        const state = await bytesOf(steady.comparison.state?.());
        expect(state.length).to.be.above(0);
        expect(hex(await bytesOf(other.comparison.state?.()))).to.equal(hex(state));
      }),
      { numRuns: 50 },
    );
  });
});
