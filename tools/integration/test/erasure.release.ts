import { describe, it } from 'mocha';
import { checkErasure } from './support/erasure.js';

describe('raftctl compact erases deleted text', function () {
  this.timeout(120_000);

  it('on SQLite with a log of changes', () => checkErasure('sqlite', 'changes', 'wal'));
  it('on SQLite with a log of calls in RocksDB', () => checkErasure('sqlite', 'calls', 'rocksdb'));
  it('in memory with a log of changes in RocksDB', () => checkErasure('memory', 'changes', 'rocksdb'));
  it('in memory with a log of calls', () => checkErasure('memory', 'calls', 'wal'));
});
