// Opens a store, prints the result, and keeps the store open until the parent releases it.
import { WalStorage } from '../../src/index.js';

const [directory = '', uid] = process.argv.slice(2);
if (uid !== undefined) {
  process.setgid?.(Number(uid));
  process.setuid?.(Number(uid));
}
try {
  const storage = await WalStorage.open(directory, { reserveBytes: 0 });
  process.send?.('open');
  process.once('message', () => {
    void storage.close().then(() => process.disconnect());
  });
} catch (error) {
  const { code, message } = error as { code: string; message: string };
  process.send?.(`${code}: ${message}`, () => process.disconnect());
}
