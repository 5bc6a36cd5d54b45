import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Defragmenter } from '../../src/service/maintenance/defragmenter.js';
import { compact, del, put } from '../support/requests.js';
import { stateBytes } from '../support/states.js';
import { bytesOf, Replica } from './support.js';

const SIZE = 1100;
const key = (i: number): string => String(i).padStart(4, '0');
const NUMBERS = Array.from({ length: 512 }, (_, i) => i);

async function filled(): Promise<Replica> {
  const replica = await Replica.start();
  replica.apply(...NUMBERS.map((i) => put(key(i), key(i).padEnd(SIZE))));
  await replica.checkpoint();
  return replica;
}

function keepEvery(replica: Replica, step: number): void {
  replica.apply(...NUMBERS.filter((i) => i % step !== 0).map((i) => del(key(i))));
  replica.apply(compact(replica.app.store.revision));
}

const defragmenterOf = (replica: Replica): Defragmenter =>
  new Defragmenter(replica.durable, () => replica.checkpoint(), replica.options.onWarning);

describe('the unused space in segments', function () {
  this.timeout(150_000);

  it('is free when a defragmentation returns, even if that has shared an older checkpoint', async () => {
    using replica = await filled();
    keepEvery(replica, 2);
    let calls = 0;
    const checkpoint = async (): Promise<unknown> => calls++ > 0 && (await replica.checkpoint());
    const result = await new Defragmenter(replica.durable, checkpoint, replica.options.onWarning).run();
    expect(result).to.deep.equal({ bytesBefore: 512 * SIZE, bytesAfter: 256 * SIZE, warnings: [] });
    expect(replica.diskBytes).to.equal(256 * SIZE);
  });

  it('is reported while a backup holds it, and freed afterwards without another request', async () => {
    using replica = await filled();
    const defragmenter = defragmenterOf(replica);
    const [backup, expected] = [replica.app.snapshot(), stateBytes(replica.app.store)];
    keepEvery(replica, 2);
    expect((await defragmenter.run()).warnings.join()).to.include(`holds ${512 * SIZE} unused bytes`);
    keepEvery(replica, 4);
    expect((await defragmenter.run()).warnings.join()).to.include(`holds ${640 * SIZE} unused bytes`);
    expect((await bytesOf(backup)).equals(expected)).to.equal(true);
    await until(() => replica.diskBytes === 128 * SIZE, 'the space is free');
    expect(replica.warnings).to.have.length(2);
  });

  it('is reported if the disk is too full for a rewrite', async () => {
    using replica = await filled();
    keepEvery(replica, 2);
    replica.options.minFreeBytes = Infinity;
    expect((await defragmenterOf(replica).run()).warnings.join()).to.include('the disk is too full');
  });

  it('is freed in the background after a backup, on a node that gets no more commands', async () => {
    using replica = await filled();
    replica.durable.requestCheckpointsBy(() => replica.checkpoint());
    const backup = replica.app.snapshot();
    keepEvery(replica, 2);
    await replica.durable.defragment();
    keepEvery(replica, 16);
    await replica.checkpoint();
    await bytesOf(backup);
    await until(() => replica.diskBytes < 64 * SIZE, 'the space is free');
  });
});
