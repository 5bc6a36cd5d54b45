import { runProgram } from '@lolraft/tool-storage-testkit';
import { RocksStorage, type RocksStorageOptions } from '../../src/index.js';

const OPTIONS: Partial<Record<string, RocksStorageOptions>> = {
  steps: { boundIntervalMs: 3_600_000 },
  writer: { writeBufferBytes: 1024 * 1024, boundIntervalMs: 5 },
};

// Load it while this process still has permission to read it.
if (process.argv[2] === 'hold') await import('rocksdb');
await runProgram((directory, program) => RocksStorage.open(directory, { reserveBytes: 0, ...OPTIONS[program] }));
