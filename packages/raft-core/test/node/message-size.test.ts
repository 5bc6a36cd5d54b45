import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { ENTRY_HEADER_BYTES } from '../../src/model/entry.js';
import { nodeId } from '../../src/model/ids.js';
import { watch } from '../support/snapshot-cluster.js';
import { alone, cluster, endAll, NEVER } from '../support/snapshot-trial.js';

const LARGEST = 10_000 - ENTRY_HEADER_BYTES;

describe('an entry that does not fit in a message between nodes', () => {
  afterEach(endAll);

  it('never enters the log, and does not block other writes', async () => {
    const { node, write } = await alone({}, { maxMessageBytes: 10_000 });
    const before = node.group.status().lastIndex;
    const error = await node.group.write(new Uint8Array(LARGEST + 1)).catch((thrown: unknown) => thrown);
    expect(error).to.include({ code: 'ENTRY_TOO_LARGE', outcome: 'not_applied' });
    expect((error as Error).message).to.match(new RegExp(`limit of ${LARGEST} bytes.*maxMessageBytes`));
    expect(node.group.status().lastIndex).to.equal(before);
    await write('x'.repeat(LARGEST));
  });

  it('is refused if it exceeds the limit of a peer, whatever the local limit', async () => {
    const all = cluster(['a', 'b', 'c'], { compaction: NEVER });
    for (const id of ['a', 'b', 'c']) await all.start(id, id === 'c' ? { maxMessageBytes: 10_000 } : {});
    let leader = await all.leader();
    if (leader.id === 'c') {
      const transfer = watch(leader.group.transferLeadership(nodeId('a')));
      await all.until('another one leads', () => transfer.ending !== 'open');
      leader = all.node('a');
    }
    const refused = await leader.group.write(new Uint8Array(LARGEST + 1)).catch((thrown: unknown) => thrown);
    expect(refused).to.include({ code: 'ENTRY_TOO_LARGE' });
    expect(leader.group.consensusState.options.maxAppendBytes).to.equal(10_000);
    const write = watch(leader.group.write(new Uint8Array(LARGEST)));
    await all.until('it is applied', () => write.ending !== 'open');
    expect(write.ending).to.equal('done');
  });

  it('reaches a follower by snapshot if it was written under a higher limit', async () => {
    const ids = ['a', 'b', 'c'];
    const all = cluster(ids, { compaction: NEVER });
    await all.up();
    await all.stop('c');
    await all.write(await all.leader(), 'x'.repeat(50_000), 'y');
    for (const id of ['a', 'b']) await all.stop(id);
    all.lose = (_from, _to, message) => message.type === 'append' && (message.entries?.byteLength ?? 0) > 10_000;
    for (const id of ids) await all.start(id, { maxMessageBytes: 10_000 });
    const { appliedIndex } = (await all.leader()).group.status();
    await all.until('c has caught up', () => all.node('c').group.status().appliedIndex >= appliedIndex);
    expect(all.node('c').app.state.map((line) => line.length)).to.deep.equal(
      all.node('a').app.state.map((line) => line.length),
    );
    await all.write(await all.leader(), 'z');
    await all.until('c has the next one', () => all.node('c').app.state.at(-1)?.endsWith(':z') === true);
  });

  it('cannot be allowed by a setting, at startup or later', async () => {
    const limits = { maxEntryBytes: LARGEST + 1 };
    const starting = await alone({}, { maxMessageBytes: 10_000, limits }).catch((thrown: unknown) => thrown);
    expect(starting).to.include({ code: 'INVALID_ARGUMENT' });
    expect((starting as Error).message).to.match(new RegExp(`maxEntryBytes must be at most ${LARGEST}, not`));
    const { node } = await alone({}, { maxMessageBytes: 10_000 });
    for (const [name, most] of [
      ['limits.maxEntryBytes', LARGEST],
      ['consensus.maxAppendBytes', 10_000],
    ] as const) {
      const refused = await node.group.tune(new Map([[name, most + 1]])).catch((thrown: unknown) => thrown);
      expect(refused, name).to.include({ code: 'INVALID_ARGUMENT' });
      expect((refused as Error).message).to.match(new RegExp(`must be at most ${most}, not ${most + 1}`));
      await node.group.tune(new Map([[name, most]]));
    }
  });
});
