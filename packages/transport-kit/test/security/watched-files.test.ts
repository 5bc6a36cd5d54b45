import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { writeFileSync } from 'node:fs';
import { mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { WatchedFiles } from '../../src/index.js';

describe('watched files', () => {
  let folder: string;
  let watched: WatchedFiles | undefined;
  const file = (name: string): string => path.join(folder, name);
  /** Replaces a file atomically. */
  const replace = async (name: string, text: string): Promise<void> => {
    await writeFile(file('new'), text);
    await rename(file('new'), file(name));
  };

  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-watched-'));
    await writeFile(file('a'), '1');
    await writeFile(file('b'), '1');
  });

  afterEach(async () => {
    await watched?.close();
    await rm(folder, { recursive: true, force: true });
  });

  it('are reloaded when one is modified or replaced', async () => {
    // Writing in place truncates the file first, and the watcher may see that state too.
    let seen = '';
    const read = async (): Promise<void> => {
      seen = (await Promise.all(['a', 'b'].map((name) => readFile(file(name), 'utf8')))).join();
    };
    watched = new WatchedFiles([file('a'), file('b')], read, () => undefined, 2);
    await watched.reload();
    expect(seen).to.equal('1,1');
    await writeFile(file('a'), '22');
    await until(() => seen === '22,1', 'the first change is seen');
    await replace('b', '3');
    await until(() => seen === '22,3', 'the second change is seen');
  });

  it('are reloaded after a change right after the start', async () => {
    let reads = 0;
    const read = async (): Promise<void> => {
      reads++;
    };
    watched = new WatchedFiles([file('a')], read, () => undefined, 2);
    writeFileSync(file('a'), '22');
    await until(() => reads > 0, 'the change is seen');
  });

  it('are reported if invalid, and retried on a change or on demand', async () => {
    const errors: unknown[] = [];
    let reads = 0;
    const read = async (): Promise<void> => {
      reads++;
      if (reads < 3) throw new Error('the key does not fit');
    };
    watched = new WatchedFiles([file('a')], read, (error) => errors.push(error), 2);
    await watched.reload();
    await replace('a', '22');
    await until(() => errors.length === 2, 'two errors are reported');
    await watched.reload();
    expect([reads, errors.length]).to.deep.equal([3, 2]);
  });

  it('are reloaded again if that is requested during a reload', async () => {
    let release: () => void = () => undefined;
    let reads = 0;
    const read = async (): Promise<void> => {
      reads++;
      if (reads === 1) await new Promise<void>((resolve) => (release = resolve));
    };
    watched = new WatchedFiles([file('a')], read, () => undefined, 60_000);
    const first = watched.reload();
    await until(() => reads === 1, 'the files are read');
    const second = watched.reload();
    release();
    await Promise.all([first, second]);
    expect(reads).to.equal(2);
  });
});
