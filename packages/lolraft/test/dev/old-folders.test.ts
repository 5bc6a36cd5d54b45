import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import { versionOf } from '@lolraft/app/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { classApp, defineApp, start, Table } from '../../src/index.js';
import { failure } from '../support/failure.js';
import { defineReleased } from '../support/released.js';
import { Laptop } from './support.js';

const KEY = { idempotencyKey: 'first' };

const v1 = defineApp({
  name: 'box',
  state: () => ({ text: '', rows: new Table<string, number>() }),
  commands: {
    set(state, text: string, { after }): void {
      state.text = text;
      state.rows.set(text, 1);
      after(3_600_000, 'set', 'late');
    },
  },
  queries: { all: ({ text, rows }) => [text, ...rows.values()].join() },
});
type State = ReturnType<typeof v1.state>;
const append = (mark: string) => (state: State) => Object.assign(state, { text: state.text + mark });
const second = { ...v1, version: 2, previous: v1, migrate: append('2') };
const v2 = defineApp(second);
const third = { ...v1, version: 3, previous: v2, migrateRows: { rows: (count: number) => count + 1 } };

describe('a development folder with a log of calls', function () {
  this.timeout(60_000);
  const laptop = new Laptop();

  /** Leaves the folder as a release before 0.5.0 did: only the metadata of its lines differs. */
  async function leaveCalls(app: typeof v1): Promise<void> {
    const node = await laptop.start(app);
    await node.commands.set('a', KEY);
    await node.close();
    const file = path.join(laptop.folder, 'run-1/state/main/state.jsonl');
    const { manifest } = versionOf(app).previous;
    const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
    const old = lines.map((text) => {
      const { meta, declared: _, ...rest } = JSON.parse(text) as { meta: Record<string, unknown>; declared?: unknown };
      return `${JSON.stringify({ ...rest, meta: { manifest, now: meta['now'], sequence: meta['sequence'], keyClock: meta['keyClock'] } })}\n`;
    });
    writeFileSync(file, old.join(''));
  }

  async function contents(app: DeclaredApp, options?: { readonly restore: string }): Promise<string> {
    const node = await laptop.start(app as typeof v1, options);
    // The key is known, so this changes nothing.
    await node.commands.set('a', KEY);
    const all = await node.queries.all();
    expect((await node.status()).timers).to.equal(1);
    return all;
  }

  it('opens with the unchanged program, and logs changes at once', async () => {
    await leaveCalls(v2);
    expect(await contents(v2)).to.equal('a,1');
    expect(await (await laptop.start(v2)).status()).to.deep.include({ version: 2, migrations: [] });
    expect(laptop.lines).to.deep.equal([]);
  });

  it('gets each pending migrate once, and then each named migration once', async () => {
    await leaveCalls(v1);
    const v3 = defineApp({ ...third, migrations: { mark: append('!') } });
    for (let i = 0; i < 2; i++) expect(await contents(v3)).to.equal('a2!,2');
    expect(laptop.lines).to.deep.equal(['the migration mark is applied', 'the data is migrated to version 3']);
    const edited = (state: State) => (state.text += '?');
    expect(await contents(defineApp({ ...third, migrations: { mark: edited } }))).to.equal('a2?,2');
  });

  it('gets a pending migrate in the move of 0.4.0, whose next build has no version', async () => {
    await leaveCalls(v1);
    const moved = defineApp({ ...v2, replicate: 'changes', previous: v2 });
    for (const app of [moved, defineApp({ ...moved })]) expect(await contents(app)).to.equal('a2,1');
  });

  it('is moved aside while migrate fails, and returns once that is corrected', async () => {
    await leaveCalls(v1);
    const migrate = (): never => {
      throw new Error('not yet');
    };
    expect(await (await laptop.start(defineApp({ ...second, migrate }))).queries.all()).to.equal('');
    expect(laptop.lines.join()).to.include('starts empty, because migrate to version 2 has failed: not yet');
    expect(await contents(v2)).to.equal('a2,1');
  });

  it('gets no migrate if it was edited towards the next version, which the log says', async () => {
    const state = () => ({ ...v1.state(), fee: 0 });
    await leaveCalls(defineApp({ ...v1, state }) as never);
    const next = defineApp({ ...second, state, migrate: (old) => ({ ...append('2')(old), fee: 0 }) });
    expect(await contents(next)).to.equal('a,1');
    expect(laptop.lines.join()).to.include('migrate to version 2 has not run');
  });

  it('is moved aside by code of an earlier version, and returns with its own', async () => {
    await leaveCalls(v2);
    expect(await (await laptop.start(v1)).queries.all()).to.equal('');
    expect(laptop.lines.join()).to.include('the data has the later version 2');
    expect(await contents(v2)).to.equal('a,1');
  });

  it('keeps its version from then on, as a cluster does', async () => {
    await leaveCalls(v1);
    await contents(v2);
    for (const app of [v1, defineApp(third)])
      expect((await failure(laptop.start(app), InvalidArgumentError)).message).to.include('write version: 2');
    expect(await contents(v2)).to.equal('a2,1');
    expect(readdirSync(laptop.folder).join()).to.not.include('aside');
  });

  it('can begin with a backup of such a log', async () => {
    const folder = path.join(laptop.folder, '../old');
    const restore = path.join(folder, '../backup');
    mkdirSync(folder);
    {
      const members = { n1: 'ws://127.0.0.1:0' };
      await using old = await start({
        id: 'n1',
        members,
        folder,
        app: defineReleased({ ...v1 }),
        log: () => undefined,
      });
      await old.commands.set('a', KEY);
      await old.raft.takeSnapshot();
      const pieces: Uint8Array[] = [];
      for await (const { bytes } of old.raft.readSnapshot(new AbortController().signal))
        pieces.push(Buffer.from(bytes));
      writeFileSync(restore, Buffer.concat(pieces));
    }
    const node = await laptop.start(v2, { restore });
    await until(async () => (await node.status()).migrations !== undefined, 'the node logs changes');
    const app = defineApp({ ...second, migrations: { mark: append('!') } });
    expect(await contents(app, { restore })).to.equal('a2!,1');
  });

  it('never comes from a new start, even if the app follows a class', async () => {
    const previous = classApp(() => ({ state: { text: 'class' }, apply: () => undefined }));
    const node = await laptop.start(defineApp({ ...v1, previous, migrate: (old) => ({ ...v1.state(), ...old }) }));
    await node.commands.set('a');
    expect((await node.status()).migrations).to.deep.equal([]);
    expect(laptop.lines).to.deep.equal([]);
  });
});
