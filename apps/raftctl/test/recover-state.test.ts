import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { AppliedPosition, RaftApp } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { DEFAULT_STORAGE } from '@lolraft/data-directory';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import type { Recovered } from '../src/offline/recovery/recover.js';
import { TestCluster } from './support/cluster.js';
import { DAMAGES } from './support/damage.js';
import { bytes, text } from './support/list-app.js';

interface Stored extends AppliedPosition {
  readonly words: string;
}

/** Joins its commands in one file, which it changes in place. It never gets a snapshot here. */
function fileApp(directory: string): RaftApp {
  const file = path.join(directory, 'state', 'main', 'words');
  const files = { folder: path.dirname(file), minBytes: { words: 1 }, damageMarker: 'damaged' };
  const load = (): Stored => JSON.parse(readFileSync(file, 'utf8')) as Stored;
  const save = (stored: Stored): void => writeFileSync(file, JSON.stringify(stored));
  return {
    apply: (commands) =>
      commands.map(({ index, term, payload }) => {
        save({ ...load(), index, term, words: load().words + text(payload) });
        return bytes('');
      }),
    query: () => bytes(load().words),
    snapshot: () => ({ read: () => [bytes(load().words)] }),
    install() {
      mkdirSync(path.dirname(file), { recursive: true });
      save({ id: 'only', index: 0, term: 0, words: '' });
    },
    durableState: {
      checkpoint: () => ({ sync: () => undefined, read: () => [], files }),
      open: () => undefined,
      applied: { position: load, responses: (commands) => commands.map(() => bytes('')) },
    },
  };
}

describe('recover, for an app with a durable state', () => {
  let folder: string;
  let from: string;
  let into: string;
  let cluster: TestCluster;

  const recover = (...flags: string[]): Promise<Recovered> =>
    cluster.json(['recover', from, '--into', into, '--yes-i-know', ...flags]);

  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-raftctl-'));
    cluster = await TestCluster.start('durable', 1, folder, { storage: DEFAULT_STORAGE, app: fileApp });
    [from, into] = [cluster.directory('n1'), path.join(folder, 'recovered')];
    const group = cluster.nodes.get('n1')?.group('main');
    await group?.write(bytes('first '));
    await group?.checkpoint();
    await group?.write(bytes('second'));
    await cluster.stop('n1');
  });
  afterEach(async () => {
    await cluster[Symbol.asyncDispose]();
    await rm(folder, { recursive: true });
  });

  it('keeps each write once', async () => {
    const recovered = await recover();
    await cluster.resume('n1', recovered.cluster, into);
    await using client = cluster.client();
    expect([text((await client.read(bytes(''))).value), recovered.problems]).to.deep.equal(['first second', []]);
  });

  it('copies read-only files', async () => {
    writeFileSync(path.join(from, 'state', 'sealed'), 'bytes', { mode: 0o400 });
    await recover();
    const { size, mode } = await stat(path.join(into, 'state', 'sealed'));
    expect([size, mode & 0o200]).to.deep.equal([5, 0]);
  });

  const faults: Record<string, () => void> = {
    'words is missing': () => rmSync(path.join(from, 'state'), { recursive: true }),
    'words has only 0 of 1 bytes': () => writeFileSync(path.join(from, 'state/main/words'), ''),
    'damaged exists': () => writeFileSync(path.join(from, 'state/main/damaged'), ''),
  };
  for (const [problem, cause] of Object.entries(faults))
    it(`needs --damaged, and log verify fails, if ${problem}`, async () => {
      cause();
      for (const args of [
        ['log', 'verify', from],
        ['recover', from, '--into', into, '--yes-i-know'],
      ]) {
        const result = await cluster.ctl(args);
        expect(result.code).to.equal(1);
        expect(JSON.stringify(result)).to.contain(problem);
      }
      expect((await recover('--damaged')).problems.join()).to.contain(problem);
    });

  it('warns that files which are ahead of a damaged log are refused', async function () {
    // It cuts a file of storage wal, which does not run on Windows.
    if (process.platform === 'win32') this.skip();
    await DAMAGES.wal.cutEnd(from, 'second');
    const recovered = await recover('--damaged');
    const node = await cluster.resume('n1', recovered.cluster, into);
    await until(() => node.group('main').status().snapshot.activity === 'unreadable', 'the files are refused');
    expect(recovered.problems.join()).to.contain('group main changes its files in place');
  });
});
