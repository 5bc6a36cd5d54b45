import { EntryBatch, EntryKind, systemClock } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { LogPage } from '../src/inspect/protocol.js';
import { recentCommands } from '../src/inspect/recent-commands.js';
import { encodeMessage } from '../src/machine/messages.js';

const MIB = 1024 * 1024;

/** A log with a command for each input. The first has the name `first`. */
function logOf(inputs: readonly string[]) {
  const proposals = inputs.map((input, i) => {
    const header = { type: 'command', name: i === 0 ? 'first' : 'other', version: 1, now: i, seed: '' };
    return { kind: EntryKind.Command, session: 0, sequence: 0, payload: encodeMessage(header, input) };
  });
  const log = {
    clock: systemClock(),
    bytesRead: 0,
    async readLog(before: number, count: number, maxBytes: number) {
      const lastIndex = Math.min(before - 1, inputs.length);
      if (lastIndex < 1) return undefined;
      const skipped = Math.max(lastIndex - count, 0);
      let bytes = 0;
      const fitting = proposals
        .slice(skipped, lastIndex)
        .filter(({ payload }, i) => (bytes += payload.length) <= maxBytes || i === 0);
      const batch = EntryBatch.pack(skipped + 1, 1, 0, fitting);
      log.bytesRead += batch.byteLength;
      return { batch, lastIndex };
    },
  };
  return log;
}

async function pagesOf(inputs: readonly string[], name?: string): Promise<LogPage[]> {
  const log = logOf(inputs);
  const pages: LogPage[] = [];
  do {
    log.bytesRead = 0;
    pages.push(await recentCommands(log, { limit: 10_000, name, before: pages.at(-1)?.next }));
    expect(log.bytesRead).to.be.below(16 * MIB);
    expect(JSON.stringify(pages.at(-1)).length).to.be.below(MIB);
  } while (pages.at(-1)?.next !== undefined);
  return pages;
}

describe('the recent commands of a log', () => {
  const sizes = Array.from({ length: 600 }, (_, i) => (i % 100 === 7 ? 1.5 * MIB : (i % 5) * 2_000));
  const inputs = sizes.map((size) => '1'.repeat(size));

  it('come in bounded pages, the newest first, each once, and without their long inputs', async () => {
    const records = (await pagesOf(inputs)).flatMap((page) => page.records).reverse();
    expect(records.map(({ index }) => index)).to.deep.equal(sizes.map((_, i) => i + 1));
    expect(records.map(({ input, inputLength }) => inputLength ?? input?.length)).to.deep.equal(sizes);
  });

  it('take several pages to find a rare name', async () => {
    const pages = await pagesOf(inputs, 'first');
    expect(pages.length).to.be.above(1);
    expect(pages.flatMap((page) => page.records).map(({ index }) => index)).to.deep.equal([1]);
  });
});
