import assert from 'node:assert/strict';
import { expect } from 'chai';
import { createEngine } from '../../src/engine/index.js';
import { LiveRun } from '../../src/engine/live/live-run.js';
import { SCENES } from '../../src/engine/scene-list.js';
import { Script } from '../../src/engine/scenes/script.js';
import type { Frame } from '../../src/model.js';
import { nodeOf, perform } from './support/frames.js';

describe('the scenes of the playground', function () {
  this.timeout(300_000);

  for (const { id } of SCENES) {
    it(`${id} stops at each step, and the user can take over there`, async () => {
      const [engine, other] = [createEngine(), createEngine()];
      let frame = await engine.open(`scene=${id}`);
      const steps = frame.scene?.steps ?? [];
      expect(steps.length).to.be.above(5);
      for (const [i, { at }] of steps.entries()) {
        expect([frame.now, frame.scene?.step]).to.deep.equal([at, i]);
        expect(await other.open(await engine.link())).to.deep.equal(frame);
        const taken = await perform(other, { type: 'read' });
        expect(taken).to.deep.include({ mode: 'free', nodes: frame.nodes, cuts: frame.cuts });
        frame = await engine.advance(Infinity);
      }
      expect(frame.halted).to.contain('The scene ends');
    });
  }

  it('figure 8 overwrites an uncommitted entry that a majority has, unless the leader survives', async () => {
    const holders = ({ nodes }: Frame): string[] =>
      nodes.filter(({ log }) => log.some(({ label }) => label === '2')).map(({ id }) => id);
    const engine = createEngine();
    const { scene, end } = await engine.open('scene=figure-8');
    expect(holders(await engine.seek(end))).to.deep.equal([]);
    const frame = await engine.seek(scene?.steps.find(({ text }) => text.includes('old term'))?.at ?? NaN);
    const leader = nodeOf(frame, 'n1');
    const entry = leader.log.find(({ label }) => label === '2');
    expect(holders(frame)).to.deep.equal(['n1', 'n2', 'n3']);
    expect(leader.role).to.equal('leader');
    expect(entry?.term).to.be.below(leader.term);
    expect(entry?.index).to.be.above(leader.commit);

    await perform(engine, { type: 'restart', node: 'n5' }, 30);
    expect(nodeOf(await perform(engine, { type: 'kill', node: 'n1' }, 1_500), 'n5').value).to.equal(2);
  });

  it('fails instead of showing a sentence that does not come true', async () => {
    const script = new Script(await LiveRun.start(1));
    await assert.rejects(
      script.step('n7 leads.', () => script.leads('n7')),
      { code: 'SCENE_FAILED' },
    );
  });
});
