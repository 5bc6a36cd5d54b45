// The starter on three processes, through ten deploys under load. Each deploy builds only the server.
import { ends, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import type { Project } from '../support/project.js';
import { emptyProject, install } from './support/chapter.js';
import { buildOf, buildServer, type Deploy, DEPLOYS, TIPS } from './support/deploys.js';
import { IDS, Nodes } from './support/nodes.js';
import { Payer, TOP_UP } from './support/payer.js';

/** Prints the balances at each point. */
const DRILLS = `
import { readFileSync } from 'node:fs';
import { start } from 'lolraft';
import { app } from './dist/app.js';

const { points, users } = JSON.parse(readFileSync('points.json', 'utf8'));
const balances = [];
for (const { at } of points) {
  const node = await start({
    app, sqlite: 'better-sqlite3', id: 'drill', members: { drill: 'ws://127.0.0.1:0' }, folder: 'drills/' + at,
    drill: true, restore: { from: process.cwd() + '/archive', at: new Date(at), migrate: true },
  });
  balances.push(await Promise.all(users.map(async (user) => (await node.queries.view({ user })).balance)));
  await node.commands.topUp({ user: users[0], tip: 1 });
  await node.close();
}
console.log(JSON.stringify(balances));`;

/** A date, and by user the clicks that were acknowledged before it, and that may have been sent by then. */
interface Point {
  readonly at: number;
  readonly least: readonly number[];
  readonly most: readonly number[];
}

describe('ten deploys of the starter', function () {
  this.timeout(900_000);
  this.bail(true);
  const end = new AbortController();
  const points: Point[] = [];
  let project: Project;
  let nodes: Nodes;
  let payers: Payer[] = [];
  let load: Promise<unknown>;
  let deployed = 'the starter';

  const logs = (): string => IDS.map((id) => nodes.log(id)).join('');

  async function restart(id: string, name: string): Promise<void> {
    for (const payer of payers) if (payer.node === id) payer.mayConnect = false;
    const backup = `BACKUP_TO=${project.path('archive')}`;
    await nodes.restart(id, nodes.command(nodes.node(id), buildOf(project, name), 'node dist/server.js', backup));
  }

  async function writesContinue(): Promise<void> {
    const goals = payers.filter(({ mayConnect }) => mayConnect).map((payer) => ({ payer, goal: payer.clicks + 5 }));
    await until(() => goals.every(({ payer, goal }) => payer.clicks >= goal), 'writes continue');
  }

  async function replace(id: string, name: string): Promise<void> {
    await restart(id, name);
    await nodes.ready(id);
    for (const payer of payers.filter(({ node }) => node === id)) {
      payer.sendsTips ||= name === TIPS;
      payer.mayConnect = true;
    }
    await writesContinue();
  }

  async function notePoint(): Promise<void> {
    const [at, least] = [Date.now(), payers.map(({ clicks }) => clicks)];
    await until(() => Date.now() > at, 'the next millisecond');
    points.push({ at, least, most: payers.map(({ clicks }) => clicks + 1) });
    await writesContinue();
  }

  async function deploy({ name, change, applies, fails, shows }: Deploy): Promise<void> {
    change(project);
    await buildServer(project, name);
    // The order rotates, so that leaders and followers come first.
    const order = IDS.map((_, position) => IDS[(position + points.length) % IDS.length]!);
    const first = order[0]!;
    if (fails !== undefined) {
      await restart(first, name);
      await until(() => fails.test(nodes.log(first)), 'the migration fails');
      await writesContinue();
      await notePoint();
      expect(await nodes.isReady(first)).to.equal(false);
      await replace(first, deployed);
      return;
    }
    for (const id of order) await replace(id, name);
    deployed = name;
    if (applies !== undefined) expect(logs()).to.include(`the migration ${applies} is applied`);
    if (shows !== undefined) await until(() => payers.every(shows), `all users see ${name}`);
    await notePoint();
  }

  before(async () => {
    project = emptyProject();
    nodes = await new Nodes().add(...IDS);
    await install(project);
    await buildServer(project, deployed);
    await Promise.all(IDS.map((id) => restart(id, deployed)));
    for (const id of IDS) await nodes.ready(id);
    payers = nodes.nodes.flatMap(({ id, httpPort }) =>
      ['ann', 'bob'].map((name) => new Payer(name + id, id, httpPort)),
    );
    load = Promise.all(payers.map((payer) => payer.run(end.signal)));
    await Promise.race([load, writesContinue()]);
  });
  afterEach(function () {
    if (this.currentTest?.state === 'failed') for (const id of IDS) console.log(nodes.log(id).slice(-3_000));
  });
  after(async () => {
    end.abort();
    await nodes[Symbol.asyncDispose]();
    project[Symbol.dispose]();
  });

  for (const each of DEPLOYS) it(`serve all users through ${each.name}`, () => Promise.race([load, deploy(each)]));

  it('count each acknowledged click and tip once, and apply each migration once', async () => {
    for (const payer of payers) payer.finish();
    await ends(load, 'each wallet has its clicks');
    for (const { name, wallet, clicks, tips } of payers)
      expect(wallet, name).to.include({ balance: TOP_UP * clicks, tips });
    const applied = logs().match(/(?<=the migration ).*(?= is applied)/g);
    expect(applied).to.have.members(DEPLOYS.flatMap(({ applies }) => applies ?? []));
    expect(logs()).not.to.match(/replicas differ|has stopped/);
    nodes.check();
    console.log(`      ${payers.reduce((sum, { clicks }) => sum + clicks, 0)} clicks`);
  });

  it('leave an archive from which the last build restores a point of each', async () => {
    await until(async () => {
      const seconds = /^lol_archive_entry_timestamp_seconds\S* (.*)/m.exec(await nodes.metrics(await nodes.leader()));
      return 1_000 * Number(seconds?.[1]) > points.at(-1)!.at;
    }, 'the archive has the last point');
    for (const id of IDS) await nodes.terminate(id);
    project.write('points.json', JSON.stringify({ points, users: payers.map(({ name }) => name) }));
    project.write('drills.mjs', DRILLS);
    const restored = JSON.parse(await project.sh('rm -r builds; node drills.mjs')) as number[][];
    expect(restored).to.have.length(10);
    for (const [point, { least, most }] of points.entries())
      for (const [user, balance] of restored[point]!.entries())
        expect(balance / TOP_UP, DEPLOYS[point]?.name).to.be.within(least[user]!, most[user]!);
  });
});
