import assert from 'node:assert/strict';
import { drawScenario, encodeReplay, runSeed, type Scenario, SimRandom, steadyScenario } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { createEngine } from '../../src/engine/index.js';
import { checkScenario } from '../../src/engine/replay/check-scenario.js';

function fileOf(change: Partial<Scenario>): string {
  return encodeReplay({ seed: 1, scenario: { ...steadyScenario(3), duration: 900, ...change } });
}

describe('a run of lol-sim in the playground', function () {
  this.timeout(300_000);

  it('shows each group of a run that passes, and refuses actions', async () => {
    const engine = createEngine();
    const first = await engine.openFile(`\uFEFF${fileOf({ groups: 2 }).replaceAll('\n', '\r\n')}`);
    expect(first.replay).to.deep.include({ fails: false, groups: ['main', 'g2'], group: 'main' });
    expect(first.nodes[0]?.log).to.have.length(64);
    const second = await engine.showGroup('g2');
    expect(second.nodes).not.to.deep.equal(first.nodes);
    expect(await createEngine().open(await engine.link())).to.deep.equal(second);
    expect((await engine.act({ type: 'read' })).refusal).to.contain('cannot be changed');
    await assert.rejects(engine.showGroup('g3'), { code: 'BAD_ARGUMENT' });
  });

  it('records clusters of 1 and 7 members without changing their traces', async () => {
    for (const nodes of [1, 7]) {
      const { hash } = await runSeed(18, { nodes });
      const frame = await createEngine().open(`sim=18&nodes=${nodes}&trace=${hash}`);
      expect(frame.replay?.text).to.equal('Seed 18 of lol-sim does not fail with this build.');
      expect(frame.nodes.length).to.be.at.least(nodes);
    }
  });

  it('accepts the scenarios that lol-sim draws', () => {
    for (let seed = 0; seed < 2_000; seed++) checkScenario(drawScenario(new SimRandom(seed)));
  });

  it('says what is wrong with a file', async () => {
    const cases: [string, RegExp][] = [
      ['', /JSON/],
      ['{}', /seed and scenario/],
      [' '.repeat(70_000), /more than 65536 bytes/],
      [fileOf({ nodes: 1e9 }), /nodes must be from 1 to 9/],
      [fileOf({ duration: Infinity }), /duration must be from/],
      [fileOf({}).replace('delayMin', 'delay'), /network\.delayMin must be of type number/],
    ];
    for (const [text, message] of cases)
      await assert.rejects(createEngine().openFile(text), { code: 'BAD_FILE', message });
  });
});
