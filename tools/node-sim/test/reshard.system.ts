import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

// These are seeds of the table of guards in README.md.
describe('a sharded app in the simulation', function () {
  this.timeout(300_000);

  it('keeps its writes, and fires each timer once, through moves with killed leaders', () => {
    expectToPass('--scenario reshard --plot moves --hosts 3 --seeds 1..4', { split: 1, merge: 1, 'repeated key': 1 });
  });

  it('migrates each key once, if the migration is deployed during a move', () => {
    expectToPass('--scenario reshard --plot migration --hosts 3 --seeds 1..4', { 'stalled move': 4, merge: 1 });
  });

  it('restores shards of which only some are migrated', () => {
    expectToPass('--scenario reshard --plot failing --hosts 3 --seeds 5', { 'unequal shards': 1, restore: 1 });
  });

  it('joins no shards with different tables, and repeats its trace', () => {
    expectToPass('--scenario reshard --plot otherTables --hosts 3 --twice --seeds 1', { SHARDS_DIFFER: 1, split: 1 });
  });

  it('lets no key grow too large to move', () => {
    expectToPass('--scenario reshard --plot large --hosts 3 --seeds 1', { 'refused large key': 1 });
  });

  it('switches all shards at one version, although a host is down', () => {
    expectToPass('--scenario reshard --plot upgrade --hosts 6 --seeds 17,21', { 'host down': 1, switch: 12 });
  });

  it('has equal replicas after the switch, if they differed before', () => {
    expectToPass('--scenario reshard --plot dispute --hosts 3 --seeds 1', { alarm: 1, switch: 1 });
  });
});
