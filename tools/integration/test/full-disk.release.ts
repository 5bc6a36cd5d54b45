import { describe, it } from 'mocha';
import { useSmallDisks } from './runbooks/small-disks.js';

describe('kvs on full disks serves reads after a restart, and the runbook frees its space', function () {
  this.timeout(600_000);
  const { fillAndFreeKvs } = useSmallDisks();

  it('on the WAL', () => fillAndFreeKvs());
  it('on RocksDB', () => fillAndFreeKvs({ KVS_STORAGE: 'rocksdb' }));
  it('with shards', () => fillAndFreeKvs({ KVS_SHARDS: '4' }));
});
