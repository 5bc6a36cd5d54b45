import { expect } from 'chai';
import { describe, it } from 'mocha';
import { runScenario, runSeed, SimRandom } from '../../src/sim/index.js';
import { drawBasicScenario } from '../../src/sim/scenarios/scenario.js';
import { GOLDEN } from './golden.js';

const FRESH_MS = 10_000;
/** The number of fixed seeds. */
const FIXED = 40;
const AT_ONCE = 20;

/** Seeds that found bugs, with the simulator of that time. */
const FOUND = [95, 650, 702, 957, 1_796_024_979, 1_796_028_962, 1_796_029_023, 1_796_076_466];

/** Runs a seed and expects no violation. */
async function pass(seed: number): Promise<number> {
  const { violation, committed } = await runSeed(seed);
  const report = `seed ${seed}: ${violation?.rule}: ${violation?.what}; lol-sim --seed ${seed} --trace shows all events`;
  expect(violation, report).to.equal(undefined);
  return committed;
}

/** As `pass`, for a seed that found a fault before replicas were compared: check entries would make it another run. */
async function passAsFound(seed: number): Promise<void> {
  const drawn = drawBasicScenario(new SimRandom(seed));
  const consensus = { ...drawn.consensus, checkInterval: Infinity };
  const { violation } = await runScenario({
    seed,
    scenario: { ...drawn, consensus, faults: { ...drawn.faults, corrupt: 0 } },
  });
  expect(violation, `seed ${seed}`).to.equal(undefined);
}

describe('random clusters under random faults', () => {
  for (let from = 1; from < FIXED; from += AT_ONCE) {
    it(`seeds ${from} to ${from + AT_ONCE - 1}`, async () => {
      let committed = 0;
      // determinism.test.ts runs the others.
      for (let seed = from; seed < from + AT_ONCE; seed++) if (!GOLDEN.has(seed)) committed += await pass(seed);
      expect(committed).to.be.greaterThan(100);
    }).timeout(300_000);
  }

  it('seeds that once found bugs', async () => {
    for (const seed of FOUND) await passAsFound(seed);
  }).timeout(300_000);

  it('do not lose a disk that a group needs because another voter has no seat', async () => {
    await passAsFound(5253);
  }).timeout(300_000);

  it('do not keep a node down if a group has accepted and needs its new disk', async () => {
    await passAsFound(6355);
  }).timeout(300_000);

  it('let a follower rest if its leader is busy at every check', async () => {
    await passAsFound(6811);
  }).timeout(300_000);

  it('wake a follower that missed the last beat of its leader but receives other messages from that host', async () => {
    for (const seed of [25_400, 26_187]) await passAsFound(seed);
  }).timeout(300_000);

  it('do not report a wrong directory to a removed member', async () => {
    await passAsFound(24_488);
  }).timeout(300_000);

  it('do not renew a member again whose renewal has timed out, and has given the new disk a seat', async () => {
    await pass(184_936_131);
  }).timeout(300_000);

  it("restart a replica that has crashed during its repair, after it has stored the peer's snapshot", async () => {
    await pass(2_027_020_152);
  }).timeout(300_000);

  // By time and not by number, so that a slow machine does not take longer.
  it('fresh seeds, for as long as there is time', async () => {
    const end = performance.now() + FRESH_MS;
    const from = Number(process.env['LOL_FRESH_SEED'] ?? 1);
    let seed = from;
    for (; performance.now() < end; seed++) await pass(seed);
    console.log(`      fresh seeds: ${from}..${seed - 1} passed`);
  }).timeout(300_000);
});
