// Converts a directory, and crashes before a chosen change of a directory entry outside the new store.
import promises from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import type { StorageName } from '../../src/index.js';

const [, , directory = '', to = '', last = ''] = process.argv;
let changes = 0;
for (const name of ['rename', 'rm', 'mkdir', 'unlink'] as const) {
  const original = promises[name] as (...args: unknown[]) => Promise<unknown>;
  Object.assign(promises, {
    [name]: (...args: unknown[]) => {
      const isInside = args.every((each) => typeof each !== 'string' || /conversion.new./.test(each));
      if (!isInside && ++changes === Number(last)) process.kill(process.pid, 'SIGKILL');
      return original(...args);
    },
  });
}
syncBuiltinESMExports();
// Imported after the patch.
const { convertDirectory } = await import('../../src/index.js');
await convertDirectory(directory, to as StorageName);
