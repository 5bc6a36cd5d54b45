// Writes forever, and synchronously prints each write before it starts and after it is acknowledged.
import { writeSync } from 'node:fs';
import { Workload } from '@lolraft/tool-storage-testkit';
import { WalStorage } from '../../src/index.js';

const report = (line: object): void => void writeSync(1, `${JSON.stringify(line)}\n`);

report({ opening: true });
const storage = await WalStorage.open(process.argv[2] ?? '', {
  reserveBytes: 0,
  markIntervalMs: 5,
  segmentBytes: 64 * 1024,
});
const workload = await Workload.of(storage);
report({ state: workload.describe() });
for (;;) {
  const { writes, remove } = workload.step();
  report({ next: workload.describe() });
  await (remove === undefined ? storage.write(writes) : storage.removeGroup(remove));
  report({ acknowledged: true });
}
