import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  decodeReplay,
  encodeReplay,
  runScenario,
  runSeed,
  shrink,
  SimRandom,
  type RunOptions,
} from '../../src/sim/index.js';
import { drawBasicScenario } from '../../src/sim/scenarios/scenario.js';

/** An artificial rule that any crash violates, to give the shrinker a failure. */
const NO_CRASHES: RunOptions = {
  onCluster: (cluster) => {
    for (const node of cluster.nodes) {
      const crash = node.crash.bind(node);
      node.crash = () => {
        cluster.kernel.violate('no crashes', node.id);
        crash();
      };
    }
  },
};

/** The failing run must be short, because it is repeated a hundred times. */
const FEW_INPUTS = 3_000;
const SHORT_MS = 10_000;

async function firstFailure() {
  for (let seed = 1; ; seed++) {
    // Crashes must come only from random faults, not from upgrades, disk losses or election faults.
    const scenario = drawBasicScenario(new SimRandom(seed));
    const { nodes, groups, compaction, upgrades, membership, losses, electionFaults, duration } = scenario;
    if ([upgrades, membership, losses].some((part) => part !== undefined) || electionFaults > 0) continue;
    if (nodes <= 2 || groups === 1 || compaction === undefined || duration > SHORT_MS) continue;
    const result = await runScenario({ seed, scenario }, NO_CRASHES);
    if (result.violation?.rule === 'no crashes' && result.inputs <= FEW_INPUTS) return result;
  }
}

describe('the search for a smaller failure', () => {
  it('removes what the failure does not need, and the result replays exactly', async () => {
    const first = await firstFailure();
    const shrunk = await shrink(first, { runs: 300, tries: 2, run: NO_CRASHES });
    const { scenario, result } = shrunk;
    expect(result.violation?.rule).to.equal('no crashes');
    expect(scenario).to.include({ groups: 1, clients: 1, keys: 1, paddingMax: 0, applyMax: 0 });
    expect(scenario.nodes).to.be.below(first.scenario.nodes);
    expect(scenario.compaction).to.equal(undefined);
    expect(scenario.faultEvery, 'without faults nobody crashes').to.be.below(Infinity);
    const { crash, crashAtWrite, crashAll, ...others } = scenario.faults;
    expect(crash + crashAtWrite + crashAll).to.be.above(0);
    expect(Object.values(others).every((weight) => weight === 0)).to.equal(true);
    expect(shrunk.runs).to.be.at.most(300);

    const replay = decodeReplay(encodeReplay(shrunk));
    expect(replay).to.deep.equal({ seed: shrunk.seed, scenario });
    const again = await runScenario(replay, NO_CRASHES);
    expect(again.hash).to.equal(result.hash);
    expect(again.violation).to.deep.equal(result.violation);
  }).timeout(300_000);

  it('stops on request with the best result so far', async () => {
    const first = await firstFailure();
    let left = 3;
    const shrunk = await shrink(first, { runs: 300, tries: 5, run: NO_CRASHES, goOn: () => left-- > 0 });
    expect(shrunk.runs).to.be.at.most(3);
    expect(shrunk.result.violation?.rule).to.equal('no crashes');
  }).timeout(300_000);

  it('refuses a run that passes', async () => {
    const passing = await runSeed(1);
    const outcome = await shrink(passing, { runs: 1, tries: 1 }).catch((error: unknown) => error);
    expect(outcome).to.be.instanceOf(RangeError);
  });

  it('explains why a replay file is invalid', () => {
    expect(() => decodeReplay('{}')).to.throw(/seed and scenario/);
    expect(() => decodeReplay('{"seed":1,"scenario":{"nodes":3}}')).to.throw(/has no groups/);
    expect(() => decodeReplay('nothing')).to.throw(SyntaxError);
  });
});
