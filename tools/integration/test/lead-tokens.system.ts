import { execFile } from 'node:child_process';
import { cpSync, mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { sqlite } from '@lolraft/app-sqlite';
import { listBackups } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredApp, defineApp, jsonCodec, type NodeOptions, start, typedApp } from 'lolraft';
import { afterEach, beforeEach, describe, it } from 'mocha';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
const raftctl = (...args: string[]) => promisify(execFile)(process.execPath, [RAFTCTL, ...args]);

const idle = () =>
  typedApp({ apply: () => null, query: () => null, install() {}, snapshot: () => ({ read: () => [] }) }, jsonCodec());

const APPS: Record<string, DeclaredApp | typeof idle> = {
  'of four functions': idle,
  'in memory': defineApp({
    name: 'idle',
    state: () => ({ count: 0 }),
    commands: { touch: () => undefined },
    queries: {},
  }),
  'on SQLite': defineApp({
    name: 'idle',
    state: sqlite('CREATE TABLE t (n INT)'),
    commands: { touch: () => undefined },
    queries: {},
  }),
};

for (const [kind, app] of Object.entries(APPS))
  describe(`the tokens of lead, for an app ${kind}`, function () {
    this.timeout(180_000);
    const nodes = new LocalCluster();
    let [n1, n2] = ['', ''];
    let tokens: number[] = [];
    beforeEach(async () => {
      [n1 = '', n2 = ''] = (await freePorts(2)).map((port) => `ws://127.0.0.1:${port}`);
      nodes.members = { n1 };
      tokens = [];
    });
    afterEach(() => nodes[Symbol.asyncDispose]());

    const online = (...args: string[]) => raftctl(...args, '--endpoints', n1);
    const saveAs = (name: string) => () => online('snapshot', 'save', nodes.path(name));
    const recover = (from: string, into: string) =>
      raftctl('recover', nodes.path(from), '--into', nodes.path(into), '--yes-i-know');
    const expectRising = () => expect(tokens).to.deep.equal([...new Set(tokens)].sort((a, b) => a - b));

    async function startIn(folder: string, options: Partial<NodeOptions> = {}, id = 'n1') {
      const all = { ...nodes.options(id), folder: nodes.path(folder), sqlite: 'better-sqlite3', ...options };
      const node = nodes.adopt(
        await (typeof app === 'function' ? start({ ...all, cluster: 'idle', app }) : start({ ...all, app })),
      );
      node.lead(({ token }: { token: number }) => tokens.push(token));
      return node;
    }

    /** Runs a node until it has got a token. */
    async function lead(
      folder: string,
      options: Partial<NodeOptions> = {},
      first?: () => Promise<unknown>,
      last?: () => Promise<unknown>,
    ) {
      const before = tokens.length;
      const [node] = await Promise.all([startIn(folder, options), first?.()]);
      await until(
        () => tokens.length > before,
        () => `a token in ${folder}: ${nodes.output}`,
      );
      await last?.();
      const { term } = node.raft.status();
      await node.close();
      return term;
    }

    const restore = (folder: string, file: string, last?: () => Promise<unknown>) =>
      lead(folder, { restore: nodes.path(file) }, undefined, last);
    const initFrom = (folder: string, file: string) =>
      lead(folder, { bootstrap: 'manual' }, () => online('init', '--from', nodes.path(file)));

    it('are the terms at first, and rise above a recovery that a backup has missed', async () => {
      const terms = [await lead('old', {}, undefined, saveAs('backup')), await lead('old')];
      expect(tokens).to.deep.equal(terms);
      await recover('old', 'recovered');
      await lead('recovered');
      await restore('restored', 'backup');
      await initFrom('sent', 'backup');
      expectRising();
    });

    it('rise above two restores that a backup has missed, and keep their skip over a restart', async () => {
      await lead('old', {}, undefined, saveAs('first'));
      await restore('a', 'first', saveAs('second'));
      await restore('b', 'second');
      const term = await restore('c', 'first');
      const skip = tokens.at(-1)! - term;
      const later = await lead('c');
      expect(tokens.at(-1)).to.equal(later + skip);
      expectRising();
      expect(tokens.at(-1), 'no gap puts them ahead of the clock').to.be.below(Date.now() * 1_000);
    });

    it('rise with a recovery from a directory that has missed online recoveries', async () => {
      nodes.members = { n1, n2 };
      const pair = await Promise.all([startIn('old'), startIn('lost', {}, 'n2')]);
      await until(() => tokens.length > 0, 'a token');
      await Promise.all(pair.map((node) => node.close()));
      cpSync(nodes.path('old'), nodes.path('copy'), { recursive: true });
      await lead('old', {}, () => online('recover', '--host', 'n2', '--yes-i-know'));
      nodes.members = { n1 };
      // This second recovery begins an era above the one that the recovery of the copy begins.
      await recover('old', 'again');
      await lead('again');
      await recover('copy', 'recovered');
      await lead('recovered');
      expectRising();
    });

    it('rise above a recovery that an archive or an export has missed', async () => {
      const to = nodes.path('archive');
      mkdirSync(to);
      await lead('old', { backup: { to } }, undefined, async () => {
        await until(async () => (await listBackups(new FsArchive(to))).length > 0, 'a backup');
      });
      await recover('old', 'recovered');
      const save = () => online('app', 'export', nodes.path('plain.db'), '--sqlite', 'better-sqlite3');
      await lead('recovered', {}, undefined, kind === 'on SQLite' ? save : undefined);
      await initFrom('sent', 'archive');
      await lead('empty', { backup: { to, restoreIfEmpty: true } });
      if (kind === 'on SQLite') await initFrom('imported', 'plain.db');
      expectRising();
    });
  });
