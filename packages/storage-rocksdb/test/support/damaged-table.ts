import { open, readdir } from 'node:fs/promises';
import path from 'node:path';
import { A, AB, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { RocksStorage } from '../../src/index.js';
import { QUIET } from './damaged-store.js';

/** Runs `test` on an open store with entries 1 to 20 of group AB, in a table with one changed byte. */
export async function withDamagedTable(test: (storage: RocksStorage, table: string) => Promise<void>): Promise<void> {
  const folder = await temporaryFolder();
  const first = await RocksStorage.open(folder.path, QUIET);
  await first.write([bootstrapWrite(A), bootstrapWrite(AB)]);
  for (let index = 1; index <= 20; index++) await first.write([{ group: AB, entries: [entries(index, 1, 1, 20_000)] }]);
  await first.close();
  // RocksDB writes a table when it opens.
  const storage = await RocksStorage.open(folder.path, QUIET);
  try {
    const tables = (await readdir(path.join(folder.path, 'db'))).filter((name) => name.endsWith('.sst'));
    const table = tables.sort().at(-1) ?? '';
    await using file = await open(path.join(folder.path, 'db', table), 'r+');
    const bytes = await file.readFile();
    await file.write(Buffer.of(bytes.readUInt8(210_000) ^ 1), 0, 1, 210_000);
    await test(storage, table);
  } finally {
    await storage.close();
    await folder.remove();
  }
}
