import { afterEach, describe, it } from 'mocha';
import { DEFAULT_GROUP } from '../../../src/model/ids.js';
import { cluster, endAll, NEVER } from '../../support/snapshot-trial.js';

describe('the commit index (rule 6)', () => {
  afterEach(endAll);

  it('is reported to the storage of every node, once the entries are durable there', async () => {
    const all = cluster(['a', 'b', 'c'], { compaction: NEVER });
    const leader = await all.up();
    await all.write(leader, 'x', 'y');
    const { commitIndex } = leader.group.status();
    const noted = (): (number | undefined)[] =>
      [...all.nodes.values()].map(({ storage }) => storage.noted.get(DEFAULT_GROUP));
    await all.until('all know', () => noted().every((index) => index === commitIndex));
  });
});
