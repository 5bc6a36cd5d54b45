// A preload that kills the node while it replaces an old copy: `?after=move` as soon as the copy is aside, and
// `?after=store` when it has begun to make its new store.
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';

const after = new URL(import.meta.url).searchParams.get('after');
const { rename } = fs;
let isMoved = false;
fs.rename = async (from, to) => {
  await rename(from, to);
  isMoved ||= String(to).includes('.old-copy-');
  if (isMoved && (after === 'move' || String(to).endsWith('identity'))) process.kill(process.pid, 'SIGKILL');
};
syncBuiltinESMExports();
