import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { after } from 'mocha';
import { type Package, root } from '../../src/workspace.js';
import { USER_ENV } from './project.js';

export interface Tarballs {
  /** What `npm run pack` has printed. */
  readonly output: string;
  /** The bytes of a package's tarball. */
  of(item: Package): Uint8Array;
}

let folder: string | undefined;
let packing: Promise<Tarballs> | undefined;

/** What `npm run pack` makes, once for every test that wants it: packing all packages takes long. */
export function tarballs(): Promise<Tarballs> {
  packing ??= pack();
  return packing;
}

async function pack(): Promise<Tarballs> {
  const into = mkdtempSync(path.join(tmpdir(), 'lol-tarballs-'));
  folder = into;
  const args = ['run', 'pack', '--', into];
  const { stdout } = await promisify(execFile)('npm', args, { cwd: root, env: USER_ENV });
  return {
    output: stdout,
    of: ({ name, version }) =>
      readFileSync(path.join(into, `${name.replace('@', '').replace('/', '-')}-${version}.tgz`)),
  };
}

after(async () => {
  await packing?.catch(() => undefined);
  if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
});
