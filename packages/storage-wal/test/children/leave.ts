// Opens a store, writes, and leaves it open. The store must not keep the process alive.
import { A, bootstrapWrite, entries } from '@lolraft/tool-storage-testkit';
import { WalStorage } from '../../src/index.js';

const storage = await WalStorage.open(process.argv[2] ?? '', { reserveBytes: 0 });
await storage.write([bootstrapWrite(A)]);
await storage.write([{ group: A, entries: [entries(1, 3)] }]);
process.stdout.write('written\n');
