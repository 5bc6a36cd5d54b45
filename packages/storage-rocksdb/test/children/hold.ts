// Opens a store, prints the result, and keeps the store open until the parent releases it.
import { RocksStorage } from '../../src/index.js';

const [directory = '', uid] = process.argv.slice(2);
if (uid !== undefined) {
  // Load it while this process still has permission to read it.
  await import('rocksdb');
  process.setgid?.(Number(uid));
  process.setuid?.(Number(uid));
}
try {
  const storage = await RocksStorage.open(directory, { reserveBytes: 0 });
  process.send?.('open');
  process.once('message', () => {
    void storage.close().then(() => process.disconnect());
  });
} catch (error) {
  const { code, message } = error as { code: string; message: string };
  process.send?.(`${code}: ${message}`, () => process.disconnect());
}
