import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { Example } from './support/example.js';

const SOURCES = fileURLToPath(new URL('../../', import.meta.url));
const NODES = ['n1', 'n2', 'n3'];
const sources = readdirSync(SOURCES).filter((name) => name.endsWith('.ts'));
const read = (name: string): string => readFileSync(path.join(SOURCES, name), 'utf8');

describe('the examples', function () {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-example-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('have fewer than 100 lines each, and a line in their README', () => {
    const page = read('README.md');
    for (const name of sources) {
      expect(read(name).trimEnd().split('\n').length, name).to.be.below(100);
      expect(page, name)
        .to.include(`(${name})`)
        .and.include(`npm run example ${name.replace('.ts', '')}`);
    }
  });

  it('counter is the program of the README', () => {
    const block = /```ts\n\/\/ counter\.mts\n([\s\S]*?)```/.exec(read('../README.md'))?.[1];
    expect(read('counter.ts')).to.match(/^\/\/.*\n/);
    expect(read('counter.ts').replace(/^\/\/.*\n/, '')).to.equal(block);
  });

  it('many-groups creates 100 groups, moves one away and back, and survives a restart, in 60 lines', async () => {
    expect(read('many-groups.ts').trimEnd().split('\n').length).to.be.at.most(60);
    await using shop = await Example.prepare('many-groups', folder);
    for (const run of [1, 2])
      expect((await shop.stdoutOf()).trimEnd().split('\n')).to.deep.equal([
        `n3 starts with ${100 * (run - 1)} groups beside main`,
        `100 customers have ${100 * run} orders`,
        `customer-7 has ${run} of them; on n3: false`,
        'customer-7 is back; on n3: true',
      ]);
  });

  it('shards splits its keys and loses nothing', async () => {
    await using stock = await Example.prepare('shards', folder);
    for (const pieces of [50, 100]) {
      const stdout = await stock.stdoutOf();
      expect(stdout).to.match(/^keys from "" are in group main\nkeys from "m" are in group shard-\d+\n/);
      for (const item of ['apples', 'figs', 'melons', 'pears']) expect(stdout).to.include(`${pieces} ${item}\n`);
    }
  });

  it('keyed-app keeps its values after a restart', async () => {
    await using visits = await Example.prepare('keyed-app', folder);
    for (const run of [1, 2]) expect(await visits.stdoutOf()).to.equal(`about: ${run}\nhome: ${2 * run}\n`);
  });

  it('counter keeps counting when a node is killed', async () => {
    await using counter = await Example.prepare('counter', folder);
    const [first] = NODES.map((id) => counter.start(id));
    await counter.prints(/the counter is 3\n/);
    first?.kill('SIGKILL');
    const last = Number([...counter.output.matchAll(/is (\d+)/g)].at(-1)?.[1]);
    await counter.prints(new RegExp(`the counter is ${last + 5}\n`));
  });

  it('job-queue runs the jobs added by every node', async () => {
    await using queue = await Example.prepare('job-queue', folder);
    for (const id of NODES) queue.start(id);
    for (const id of NODES) await queue.prints(new RegExp(`has sent letter \\d+ of ${id};`));
  });

  it('config-store notifies every node of a change, and rejects a stale change', async () => {
    await using config = await Example.prepare('config-store', folder);
    for (const id of NODES) config.start(id);
    expect(await config.run('set', 'colour', 'blue')).to.equal(0);
    expect(await config.run('set', 'colour', 'green')).to.equal(0);
    await config.prints(/colour = green \(version 2\)/);
    for (const id of NODES) await config.prints(new RegExp(`${id}: colour is now green`));
    expect(await config.run('get', 'size')).to.equal(0);
    await config.prints(/size is not set/);
  });

  it('http-server counts, shuts down by itself, and keeps its count after a restart', async () => {
    await using server = await Example.prepare('http-server', folder);
    const url = `http://127.0.0.1:${server.port(8001)}/visits`;
    for (const visits of [1, 2]) {
      server.output = '';
      const running = server.start();
      await server.prints(/http:/);
      expect(await (await fetch(`${url}/home`, { method: 'POST' })).text()).to.equal(`${visits}\n`);
      expect(await (await fetch(url)).json()).to.deep.equal({ home: visits });
      running.kill('SIGTERM');
      expect(await once(running, 'exit')).to.deep.equal([0, null]);
    }
  });

  it('notes keeps its rows when all nodes are killed', async function () {
    this.timeout(600_000);
    await using notes = await Example.prepare('notes', folder);
    const url = (port: number): string => `http://127.0.0.1:${notes.port(port)}/`;
    for (const count of [1, 2]) {
      notes.output = '';
      const nodes = NODES.map((id) => notes.start(id));
      await notes.prints(/(serves[^]*){3}/);
      expect(await (await fetch(`${url(8001)}anna`, { method: 'POST', body: 'buy milk' })).json()).to.equal(count);
      expect(await (await fetch(`${url(8002)}anna`)).json()).to.have.length(count);
      expect(await (await fetch(url(8003))).json()).to.deep.equal([{ author: 'anna', notes: count }]);
      for (const node of nodes) node.kill('SIGKILL');
      await Promise.all(nodes.map((node) => once(node, 'exit')));
    }
  });

  it('python-app counts in Python', async function () {
    if (spawnSync('python3', ['--version']).status !== 0) this.skip();
    await using app = await Example.prepare('python-app', folder);
    expect(await app.run(), app.output).to.equal(0);
    expect(app.output).to.include('Python has counted to 10\n');
  });

  for (const [name, cases] of [
    ['own-storage', 30],
    ['own-transport', 20],
  ] as const)
    it(`${name} passes the conformance suite`, async () => {
      await using program = await Example.prepare(name, folder);
      expect(await program.run(), program.output).to.equal(0);
      expect(program.output.match(/^ok: /gm)?.length).to.be.above(cases);
    });
});
