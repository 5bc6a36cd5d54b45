import { describe, it } from 'mocha';
import { checkErasure } from './support/erasure.js';

describe('raftctl compact erases deleted text', function () {
  this.timeout(120_000);

  it('on SQLite', () => checkErasure('sqlite', 'wal'));
  it('on SQLite with the log in RocksDB', () => checkErasure('sqlite', 'rocksdb'));
  it('in memory', () => checkErasure('memory', 'wal'));
  it('in memory with the log in RocksDB', () => checkErasure('memory', 'rocksdb'));
});
