import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { sqlite } from '@lolraft/app-sqlite';
import { freePorts, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { filesWith } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { defineApp, start, Table } from 'lolraft';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
export const TEXT = 'zprivatetext';
export const QUIET = { endOnSignals: false, timeout: 60_000, log: () => undefined };
const KEY_TTL = 1_000;
export const SHORT_SESSIONS = { 'group.sessionTtl': 6_000 };

export function compact(address: string, ...flags: string[]): Promise<{ ok: boolean; stdout: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [RAFTCTL, 'compact', '--endpoints', address, ...flags], (error, stdout, stderr) =>
      resolve({ ok: error === null, stdout: stdout + stderr }),
    );
  });
}

export function newFolder(): { path: string } & Disposable {
  const made = mkdtempSync(path.join(tmpdir(), 'lol-erasure-'));
  return { path: made, [Symbol.dispose]: () => rmSync(made, { recursive: true, force: true }) };
}

/** An app of notes. `remove` returns the text, so that responses have it too. */
export const NOTES = defineApp({
  name: 'notes',
  idempotency: { ttl: KEY_TTL },
  state: () => ({ notes: new Table<string, string>() }),
  commands: {
    add({ notes }, [id, text]: [string, string]) {
      notes.set(id, text);
      return text;
    },
    remove({ notes }, id: string) {
      const text = notes.get(id);
      notes.delete(id);
      return text;
    },
  },
  queries: { has: ({ notes }, id: string) => notes.has(id) },
});

export const ON_SQLITE = defineApp({
  name: 'notes',
  idempotency: { ttl: KEY_TTL },
  state: sqlite('CREATE VIRTUAL TABLE notes USING fts5(id, text)'),
  commands: {
    add(db, note: [string, string]) {
      db.prepare('INSERT INTO notes VALUES (?, ?)').run(...note);
      return note[1];
    },
    remove(db, id: string) {
      const row = db.prepare('SELECT text FROM notes WHERE id = ?').get(id);
      db.prepare('DELETE FROM notes WHERE id = ?').run(id);
      return row;
    },
  },
  queries: { has: (db, id: string) => db.prepare('SELECT 1 FROM notes WHERE id = ?').get(id) !== undefined },
});

/** Erases on three nodes. One of them is down at the deletion and at a first attempt. */
export async function checkErasure(state: 'memory' | 'sqlite', storage: 'wal' | 'rocksdb'): Promise<void> {
  using folder = newFolder();
  const app = state === 'memory' ? NOTES : (ON_SQLITE as unknown as typeof NOTES);
  const [n1 = '', n2 = '', n3 = ''] = (await freePorts(3)).map((port) => `ws://127.0.0.1:${port}`);
  const binding = state === 'sqlite' && { sqlite: process.env['LOL_SQLITE'] ?? SQLITE_BINDING };
  const open = (id: string) =>
    start({ id, members: { n1, n2, n3 }, app, folder: path.join(folder.path, id), storage, ...binding, ...QUIET });
  const openAll = () => Promise.all([open('n1'), open('n2'), open('n3')]);
  let nodes = await openAll();
  const closeAll = () => Promise.all(nodes.map((node) => node.close()));
  const copies = (): string[] => filesWith(folder.path, TEXT);
  try {
    // Only the leader accepts `tune`, once it has no other change in progress.
    const tune = () => Promise.allSettled(nodes.map(({ raft }) => raft.tune(SHORT_SESSIONS)));
    await until(async () => (await tune()).some(({ status }) => status === 'fulfilled'), 'short sessions');
    await nodes[0].commands.add(['kept', 'public']);
    await nodes[0].commands.add(['a', TEXT]);
    await Promise.all(nodes.map(({ raft }) => raft.takeSnapshot()));
    await nodes[2].close();
    await nodes[0].commands.remove('a', { idempotencyKey: 'remove a' });
    const expiry = performance.now() + 2 * KEY_TTL;
    const first = await compact(n1);
    expect(first.ok, first.stdout).to.equal(false);
    expect(first.stdout).to.include('deleted data may remain on n3:');
    expect(copies().join()).to.include('n3');

    await until(() => performance.now() > expiry, 'the key has expired');
    nodes[2] = await open('n3');
    await nodes[1].commands.add(['b', TEXT]);
    await nodes[1].commands.remove('b');
    const second = await compact(n1);
    expect(second.stdout.match(/compacted and erased/g) ?? [], second.stdout).to.have.length(3);
    expect([second.ok, copies()]).to.deep.equal([true, []]);

    await nodes[0].commands.add(['later', 'public']);
    await closeAll();
    nodes = await openAll();
    expect(await Promise.all(['kept', 'later', 'a'].map((id) => nodes[2].queries.has(id)))).to.deep.equal([
      true,
      true,
      false,
    ]);
    expect([copies(), nodes.flatMap(({ raft }) => raft.status().divergence ?? [])]).to.deep.equal([[], []]);
  } finally {
    await closeAll();
  }
}
