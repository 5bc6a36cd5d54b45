import { snapshotConformance } from '@lolraft/raft-testkit';
import { describe, it } from 'mocha';
import { BLOCK_BYTES } from '../src/file-bytes.js';
import { fsFixture } from './support/fixture.js';

const all = (): boolean => true;
/** Only adoption uses the realm and hard links. */
const adoption = (title: string): boolean => title === 'adoption';
const SETUPS = [
  { where: 'a folder of its own', options: {}, concerns: all },
  { where: 'a folder that is shared', options: { shared: 'everybody' }, concerns: adoption },
  { where: 'a file system without links', options: { shared: 'everybody', links: false }, concerns: adoption },
];

for (const { where, options, concerns } of SETUPS) {
  describe(`FsSnapshots conforms, in ${where}`, () => {
    const groups = snapshotConformance({
      create: () => fsFixture(options),
      borders: [BLOCK_BYTES, 8 * 1024 * 1024],
    });
    for (const { title, cases } of groups.filter((group) => concerns(group.title))) {
      describe(title, () => {
        for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
      });
    }
  });
}
