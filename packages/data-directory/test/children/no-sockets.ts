// Creates a data directory without socket support, as on some network disks, and prints its storage.
import { Server } from 'node:net';
import { existingFormat, openStorage, type StorageName } from '../../src/index.js';

Server.prototype.listen = function (this: Server): Server {
  const refusal = Object.assign(new Error('listen EPERM: operation not permitted'), { code: process.argv[4] });
  process.nextTick(() => this.emit('error', refusal));
  return this;
};
const [, , directory = '', storage] = process.argv;
try {
  const named = storage === '' ? undefined : (storage as StorageName);
  await (await openStorage(directory, { storage: named, reserveBytes: 0 })).close();
  process.stdout.write((await existingFormat(directory)).name);
} catch (error) {
  process.stdout.write(String(error));
}
