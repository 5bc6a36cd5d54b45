import assert from 'node:assert/strict';
import { expect } from 'chai';
import fc from 'fast-check';
import { createEngine } from '../../src/engine/index.js';
import { type Action, type Engine, type Frame, NODE_ACTIONS } from '../../src/model.js';
import { adviceFor } from '../../src/view/advice.js';
import { nodeOf, perform } from './support/frames.js';

const anyNode = fc.integer({ min: 1, max: 7 }).map((n) => `n${n}`);
const anyAction: fc.Arbitrary<Action> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ type: fc.constantFrom(...NODE_ACTIONS), node: anyNode }) },
  fc.record({ type: fc.constant('write'), value: fc.nat(999), node: anyNode }, { requiredKeys: ['type', 'value'] }),
  fc.record({ type: fc.constant('read'), node: anyNode }, { requiredKeys: ['type'] }),
  fc.record({ type: fc.constantFrom('cut', 'heal'), a: anyNode, b: anyNode }),
  fc.record({ type: fc.constant('drop'), message: fc.nat(3) }),
  fc.record({ type: fc.constant('healAll') }),
);

describe('a free run of the playground', function () {
  this.timeout(300_000);
  let engine: Engine;
  let start: Frame;

  beforeEach(async () => {
    engine = createEngine();
    start = await engine.open('#at=500');
  });

  it('reads a write after the leader is killed, and shows the disk of the dead node', async () => {
    const leader = start.nodes.find(({ role }) => role === 'leader')?.id ?? '';
    await perform(engine, { type: 'write', value: 7 }, 300);
    await perform(engine, { type: 'kill', node: leader });
    const frame = await perform(engine, { type: 'read' }, 1_500);
    expect(frame.requests.at(-1)).to.include({ status: 'ok', result: 'x = 7' });
    expect(nodeOf(frame, leader)).to.include({ status: 'down', term: 1, value: undefined });
    expect(nodeOf(frame, leader).log.at(-1)).to.include({ label: '7' });
  });

  it('refuses a wiped node until its new disk is accepted', async () => {
    await perform(engine, { type: 'write', value: 7 }, 300);
    const wiped = nodeOf(await perform(engine, { type: 'wipe', node: 'n2' }, 1_000), 'n2');
    expect(wiped).to.include({ status: 'stopped', lastIndex: 0 });
    expect(wiped.actions).to.include('replace');
    const back = nodeOf(await perform(engine, { type: 'replace', node: 'n2' }, 1_000), 'n2');
    expect(back).to.include({ status: 'running', membership: 'voter', value: 7, note: undefined });
  });

  it('leaves a node down that is killed during its replacement', async () => {
    const frame = await engine.open('do=500_wipe_n2,800_replace_n2,890_kill_n2&at=1200');
    expect(nodeOf(frame, 'n2').status).to.equal('down');
  });

  it('breaks no invariant and serves no read after a majority is wiped', async () => {
    for (const node of ['n1', 'n2', 'n3']) await perform(engine, { type: 'wipe', node });
    await perform(engine, { type: 'replace', node: 'n1' });
    const frame = await perform(engine, { type: 'read' }, 1_600);
    expect([frame.violation, frame.requests.at(-1)?.status]).to.deep.equal([undefined, 'failed']);
  });

  it('gives short advice that fits the state', async () => {
    const onThree = (type: string): string => ['n1', 'n2', 'n3'].map((id) => `500_${type}_${id}`).join();
    const cases: [actions: string, advice: string][] = [
      [`${onThree('wipe')},510_replace_n3`, 'The majority is lost'],
      [`${onThree('wipe')},900_replace_n3`, 'The majority is lost'],
      [`${onThree('kill')},900_read`, 'No majority is running'],
      [onThree('isolate'), 'Heal the links'],
      ['500_wipe_n2', 'press Replace'],
      ['500_kill_n2', 'The leader has a majority'],
    ];
    for (const [actions, advice] of cases) {
      const frame = await engine.open(`do=${actions}&at=4000`);
      expect(adviceFor(frame, false), actions).to.include(advice);
      for (const { result } of frame.requests) expect(result).to.have.length.within(1, 80);
      for (const { note = '' } of frame.nodes) expect(note).to.have.length.below(100);
    }
  });

  it('explains an impossible action, and changes nothing', async () => {
    const cases: [Action, string][] = [
      [{ type: 'resume', node: 'n1' }, 'n1 is not paused.'],
      [{ type: 'kill', node: 'n6' }, 'n6 is a spare. Add it first.'],
      [{ type: 'read', node: 'n9' }, 'There is no node n9.'],
      [{ type: 'cut', a: 'n1', b: 'n1' }, 'A link needs two different nodes.'],
      [{ type: 'drop', message: 1 }, 'That message is no longer on its way.'],
      [{ type: 'write', value: NaN }, 'The value must be an integer from 0 to 999.'],
    ];
    for (const [action, refusal] of cases) expect(await engine.act(action)).to.deep.equal({ frame: start, refusal });
  });

  it('keeps later actions when it goes back, until another action replaces them', async () => {
    const killed = await perform(engine, { type: 'kill', node: 'n2' }, 100);
    expect(nodeOf(await engine.seek(400), 'n2').status).to.equal('running');
    expect(await engine.advance(200)).to.deep.equal(killed);
    await engine.seek(400);
    expect(nodeOf(await perform(engine, { type: 'read' }, 200), 'n2').status).to.equal('running');
    expect(await engine.link()).to.equal('seed=1&do=400_read&at=600');
  });

  it('keeps later actions in the link of an earlier moment', async () => {
    const killed = await perform(engine, { type: 'kill', node: 'n2' }, 100);
    await engine.seek(400);
    const reloaded = createEngine();
    expect(nodeOf(await reloaded.open(await engine.link()), 'n2').status).to.equal('running');
    expect(await reloaded.advance(200)).to.deep.equal(killed);
  });

  it('steps in both directions, in the order of the calls', async () => {
    const [first, second, back] = await Promise.all([engine.step(1), engine.step(1), engine.step(-1)]);
    expect(second.now).to.be.above(first.now);
    expect(back).to.deep.equal({ ...first, end: second.now });
  });

  it('steps while all nodes are down, and ends at its limits', async () => {
    for (const { id } of start.nodes.slice(0, 5)) await perform(engine, { type: 'kill', node: id }, 100);
    expect((await engine.step(1)).now).to.equal(2_000);
    expect((await engine.advance(Infinity)).halted).to.contain('120 simulated seconds');
    await engine.open(`do=${Array<string>(250).fill('1_cut_n1_n2,1_healAll').join(',')}`);
    expect((await engine.act({ type: 'read' })).refusal).to.contain('at most 500 actions');
  });

  it('reaches the state of its link, however time was sliced or turned back', async () => {
    const move = fc.oneof(fc.integer({ min: -300, max: 900 }), fc.constant('step' as const));
    const turns = fc.array(fc.tuple(fc.array(move, { maxLength: 4 }), anyAction), { minLength: 12, maxLength: 24 });
    const property = fc.asyncProperty(fc.nat(), turns, async (seed, list) => {
      let frame = await engine.open(`seed=${seed}`);
      for (const [moves, action] of list) {
        for (const by of moves) frame = await (by === 'step' ? engine.step(1) : engine.seek(frame.now + by / 7));
        const message = action.type === 'drop' ? frame.messages[action.message]?.id : undefined;
        ({ frame } = await engine.act(message === undefined ? action : { type: 'drop', message }));
      }
      frame = await engine.seek(frame.end + 300);
      expect(frame.violation).to.equal(undefined);
      expect(await createEngine().open(await engine.link())).to.deep.equal(structuredClone(frame));
    });
    await fc.assert(property, { numRuns: 10 });
  });

  it('rejects a bad link, and keeps the open run', async () => {
    const links = [
      'seed=-1',
      'seed=1&scene=election',
      'scene=constructor',
      'at=120001',
      'at=NaN',
      'do=5_kill',
      'do=5_fly_n1',
      'do=5_read,4_read',
      `do=${'1_read,'.repeat(500)}1_read`,
      'x'.repeat(40_000),
      'sim=1&nodes=8',
      'sim=1&trace=12',
      'sim=18&group=g99',
      'scenario=abcd',
      'scenario=%',
    ];
    for (const link of links) await assert.rejects(engine.open(link), { code: 'BAD_LINK' }, link);
    expect(await engine.advance(0)).to.deep.equal(start);
  });

  it('reports an action of a link that does not fit the run', async () => {
    expect((await engine.open('do=5_resume_n1')).events.at(-1)?.text).to.contain('is skipped. n1 is not paused.');
  });
});
