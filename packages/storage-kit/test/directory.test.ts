import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { resolveDirectory } from '../src/directory.js';

describe('resolveDirectory', () => {
  const { mkdir } = fs;
  let folder: string;
  beforeEach(async () => {
    folder = await fs.realpath(await fs.mkdtemp(path.join(tmpdir(), 'lol-storage-kit-')));
  });
  afterEach(async () => {
    fs.mkdir = mkdir;
    syncBuiltinESMExports();
    await fs.rm(folder, { recursive: true });
  });

  it('creates a directory if mkdir returns its path with a prefix, as on Windows', async () => {
    Object.assign(fs, { mkdir: async (name: string) => `\\\\?\\${String(await mkdir(name, { recursive: true }))}` });
    syncBuiltinESMExports();
    const directory = path.join(folder, 'data', 'n1');
    expect(await resolveDirectory(directory, true)).to.equal(directory);
  });
});
