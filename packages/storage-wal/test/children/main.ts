import { runProgram } from '@lolraft/tool-storage-testkit';
import { WalStorage, type WalStorageOptions } from '../../src/index.js';

const OPTIONS: Partial<Record<string, WalStorageOptions>> = {
  steps: { markIntervalMs: 3_600_000 },
  writer: { markIntervalMs: 5, segmentBytes: 64 * 1024 },
};

await runProgram((directory, program) => WalStorage.open(directory, { reserveBytes: 0, ...OPTIONS[program] }));
