// The soak's step `starter`. tools/chaos/README.md has its method.
import { randomInt } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Random } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import { root } from '../../src/workspace.js';
import { Deployment } from './soak/deployment.js';
import { Faults } from './soak/faults.js';
import { checkLevelling, formatGrowth, IN_FOLLOWER, IN_LEADER, ON_DISK, type Tolerances } from './soak/levelling.js';
import { Load } from './soak/load.js';
import { formatSample, type Sample, takeSample } from './soak/sample.js';
import { checkProgress, checkWrites } from './soak/writes.js';
import { IDS } from './support/nodes.js';

const SECONDS = Number(process.env['LOL_STARTER_SECONDS'] ?? 0);
const SEED = Number(process.env['LOL_FRESH_SEED'] ?? randomInt(2 ** 30));
/** In a shorter run, the warm-up is not over, and a leak stays within the tolerances. */
const MIN_LEVELLING_SECONDS = 1_800;
const FAULTS = ['kill a leader', 'kill a follower', 'deploy'] as const;
/** Rounds of each half of the run. A round ends with a fault, and takes three minutes unless the run is short. */
const ROUNDS = Math.max(FAULTS.length + 1, Math.round(SECONDS / 2 / 180));

// Times are milliseconds.
const ROUND = (1_000 * SECONDS) / 2 / ROUNDS;
const SAMPLE_INTERVAL = 15_000;
const MAX_DOWNTIME = Math.round(ROUND / 9);
/** The default of `backup.logInterval`. */
const LOG_INTERVAL = 2_000;
/** The most that slow uploads may add to the allowed loss. */
const MAX_UPLOAD = 2_000;
/** Load before the loss of all disks. It is far longer than the allowed loss, so that a stopped archive is noticed. */
const LAST_LOAD = 20_000;

(SECONDS === 0 ? describe.skip : describe)('the starter in a long run', function () {
  this.timeout(1_000 * (SECONDS + 900));
  const random = new Random(SEED);
  const samples: Sample[] = [];
  const series: { name: string; samples: Sample[]; tolerances: Tolerances }[] = [];
  const lines: string[] = [];
  const loads: Load[] = [];
  let deployment: Deployment;
  let load: Load;
  let faults: Faults;
  let sampledAt = 0;
  let period: { from: number; to: number } | undefined;

  function print(line: string): void {
    lines.push(`${new Date().toISOString().slice(11, 19)} ${line}`);
    console.log(lines.at(-1));
  }

  async function startLoad(...names: readonly string[]): Promise<Load> {
    const started = new Load(deployment.nodes, ...names);
    loads.push(started);
    await started.start();
    return started;
  }

  async function sampleUntil(end: number, leader: string): Promise<void> {
    const { nodes, bucket } = deployment;
    do {
      await faults.makeLeader(leader);
      await setTimeout(Math.max(0, Math.min(SAMPLE_INTERVAL, end - Date.now())));
      nodes.check();
      await load.continues();
      print(`${load.writes} writes, ${await bucket.describe()}, lag up to ${bucket.longestLag(sampledAt)} ms`);
      sampledAt = Date.now();
      for (const id of IDS) {
        samples.push(await takeSample(nodes, id, deployment.diskOf(id)));
        print(`  ${formatSample(samples.at(-1)!)}`);
      }
    } while (Date.now() < end);
  }

  /** One process lives through all of it, mostly in one role, because a restart would hide its leaks. */
  async function runHalf(role: 'leader' | 'follower', from: number): Promise<void> {
    const [spared = '', ...others] = random.shuffled(IDS);
    const first = samples.length;
    const kinds = Array.from({ length: ROUNDS }, () => random.shuffled(FAULTS)).flat();
    print(`${spared} keeps running, as a ${role}`);
    for (let round = 1; round <= ROUNDS; round++) {
      const [target = '', other = ''] = random.shuffled(others);
      await sampleUntil(from + round * ROUND, role === 'leader' ? spared : other);
      const kind = kinds[round - 1];
      if (round === ROUNDS) await faults.deploy(random.shuffled(IDS));
      // A leader that lacks a migration would hand over at once.
      else if (kind === 'deploy') await faults.deploy([target, other], role === 'follower');
      else {
        if (kind === 'kill a leader') await faults.makeLeader(target);
        await faults.kill(target, random.between(0, MAX_DOWNTIME));
      }
    }
    const own = samples.slice(first).filter(({ id }) => id === spared);
    const tolerances = { ...(role === 'leader' ? IN_LEADER : IN_FOLLOWER), ...ON_DISK };
    series.push({ name: `${spared} as a ${role}`, samples: own, tolerances });
  }

  before(async () => {
    console.log(`seed ${SEED}, ${SECONDS} s; sizes are MiB`);
    deployment = new Deployment();
    await deployment.prepare();
  });
  afterEach(function () {
    if (this.currentTest?.state !== 'failed') return;
    const folder = path.join(root, `reports/starter-${SEED}`);
    mkdirSync(folder, { recursive: true });
    for (const id of IDS) writeFileSync(path.join(folder, `${id}.log`), deployment.nodes.log(id));
    writeFileSync(path.join(folder, 'run.log'), lines.join('\n'));
    const data = { samples, uploads: deployment.bucket.uploads, payers: loads.flatMap(({ payers }) => payers) };
    writeFileSync(path.join(folder, 'run.json'), JSON.stringify(data));
    console.log(`seed ${SEED} FAILED: the logs are in ${folder}`);
  });
  after(async () => {
    await Promise.all([...loads.map((each) => each.abort()), deployment[Symbol.asyncDispose]()]);
  });

  it('applies each acknowledged write once, through kills and deploys', async () => {
    await deployment.init();
    load = await startLoad('ann', 'bob', 'cy');
    faults = new Faults(deployment, load, print);
    const from = (sampledAt = Date.now());
    await runHalf('leader', from);
    await runHalf('follower', from + ROUNDS * ROUND);
    period = { from, to: Date.now() };
    console.log(
      `seed ${SEED}: ${load.writes} writes, ${faults.kills} kills, ${faults.deploys} deploys; ` +
        `the archive lagged by up to ${deployment.bucket.longestLag(from)} ms; ${await deployment.bucket.describe()}`,
    );
    await load.finish();
    checkWrites(load.payers, await deployment.rows(), Infinity);
    for (const id of IDS)
      expect(/.*(replicas differ|has stopped).*/.exec(deployment.nodes.log(id))?.[0]).to.equal(undefined);
  });

  it('makes progress throughout', function () {
    const { from, to } = period ?? this.skip();
    print(`the longest pause of the writes took ${checkProgress(load.payers, from, to)} ms`);
  });

  it("loses at most the archive's interval and one upload with all disks", async function () {
    if (period === undefined) this.skip();
    const { nodes, bucket } = deployment;
    await load.start();
    const from = Date.now();
    await setTimeout(LAST_LOAD + random.below(LOG_INTERVAL));
    await load.continues();
    for (const id of IDS) load.route(id, false);
    const lostAt = Date.now();
    await Promise.all(IDS.map((id) => nodes.kill(id)));
    await load.abort();
    print(`all nodes and disks are lost at ${new Date(lostAt).toISOString()}`);
    const uploads = bucket.uploads.filter(({ entryDate }) => entryDate > from);
    const upload = Math.max(0, ...uploads.map(({ entryDate, storedAt }) => storedAt - entryDate));
    const allowed = LOG_INTERVAL + Math.min(upload, MAX_UPLOAD);
    print(`the slowest of the last ${uploads.length} uploads took ${upload} ms`);

    expect(await deployment.init(`--from '${bucket.location}'`)).to.include('is created from a backup');
    const downtime = Date.now() - lostAt;
    const lost = checkWrites(load.payers, await deployment.rows(), lostAt - allowed);
    console.log(
      `restore: ready after ${downtime} ms, without ${lost.length} writes of the last ` +
        `${lostAt - Math.min(lostAt, ...lost)} ms; ${allowed} ms are allowed, with an upload of ${upload} ms`,
    );
    await (await startLoad('dee')).finish();
    nodes.check();
  });

  it('levels off in memory, descriptors and files', function () {
    if (period === undefined) this.skip();
    // Files outlast restarts, and each kill could leave some behind.
    for (const name of IDS)
      series.push({ name, samples: samples.filter(({ id }) => id === name), tolerances: ON_DISK });
    for (const each of series) print(`${each.name}: ${formatGrowth(each.samples, each.tolerances)}`);
    if (SECONDS < MIN_LEVELLING_SECONDS) {
      console.log(`levelling: cannot be judged in ${SECONDS} s; that needs ${MIN_LEVELLING_SECONDS} s`);
      this.skip();
    }
    for (const each of series) checkLevelling(each.samples, each.tolerances);
    console.log('levelling: memory, descriptors and files stay within their tolerances');
  });
});
