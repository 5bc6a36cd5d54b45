import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type MovePhase, nextStep, type MoveStatus } from '../../src/index.js';

const id = 5;
const status = (change: Partial<MoveStatus> = {}): MoveStatus => ({
  last: id,
  isUnswept: false,
  held: [],
  ...change,
});
const step = (phase: MovePhase, source: Partial<MoveStatus>, target: Partial<MoveStatus>) =>
  nextStep({ id, range: { from: 'm' }, phase }, status(source), status(target));

describe('the next step of a move', () => {
  it('is to begin at both groups, and then to copy', () => {
    const leaving = { round: 0, isReleased: false, touched: 0 };
    expect(step('copy', { last: 0 }, { last: 0 })).to.include({ to: 'source', order: 'leave' });
    expect(step('copy', { leaving }, { last: 0 })).to.include({ to: 'target', order: 'come' });
    expect(step('copy', { leaving }, { coming: { round: 0, next: 'p' } })).to.deep.equal({
      type: 'copy',
      round: 0,
      from: 'p',
    });
    expect(step('copy', { leaving }, { coming: { round: 0 } })).to.deep.equal({
      type: 'round',
      round: 1,
      isLast: false,
    });
  });

  it('is to switch when little is left, or when more rounds do not help', () => {
    const near = { round: 1, isReleased: false, touched: 3 };
    const coming = { round: 1 };
    expect(step('copy', { leaving: near }, { coming })).to.deep.equal({ type: 'phase', phase: 'switch' });
    expect(step('copy', { leaving: { ...near, touched: 9_999 } }, { coming })).to.include({ type: 'round', round: 2 });
    expect(step('copy', { leaving: { ...near, round: 50, touched: 9_999 } }, { coming: { round: 50 } })).to.include({
      type: 'phase',
    });
  });

  it('is to release only what is copied, and to take only what is released', () => {
    const open = { round: 3, isReleased: false, touched: 1 };
    const released = { round: 4, isReleased: true, touched: 0 };
    // Another coordinator has begun a round just before the switch.
    expect(step('switch', { leaving: open }, { coming: { round: 2 } })).to.deep.equal({
      type: 'copy',
      round: 3,
      from: 'm',
    });
    expect(step('switch', { leaving: open }, { coming: { round: 3 } })).to.deep.equal({
      type: 'round',
      round: 4,
      isLast: true,
    });
    expect(step('switch', { leaving: released }, { coming: { round: 3 } })).to.include({ type: 'copy', round: 4 });
    expect(step('switch', { leaving: released }, { coming: { round: 4 } })).to.deep.equal({ type: 'take', round: 4 });
    expect(step('switch', { leaving: released }, {})).to.deep.equal({ type: 'phase', phase: 'clean' });
  });

  it('is to read again if a status is older than the phase, or of a later move', () => {
    expect(step('switch', { last: 0 }, { last: 0 })).to.deep.equal({ type: 'look' });
    expect(step('clean', { last: 0 }, {})).to.deep.equal({ type: 'look' });
    for (const phase of ['copy', 'switch', 'clean', 'cancel'] as const)
      expect(step(phase, { last: 6 }, {}), phase).to.deep.equal({ type: 'look' });
  });

  it('is to delete the copy that is left, and then the move is done', () => {
    const leaving = { round: 4, isReleased: true, touched: 0 };
    expect(step('clean', { leaving }, {})).to.include({ to: 'source', order: 'sweep' });
    expect(step('clean', { isUnswept: true }, {})).to.include({ to: 'source', order: 'sweep' });
    expect(step('clean', {}, {})).to.deep.equal({ type: 'phase', phase: 'done' });
  });

  it('is to cancel at both groups, even if they have not seen the move', () => {
    expect(step('cancel', { last: 0 }, { last: 0 })).to.include({ to: 'source', order: 'keep' });
    expect(step('cancel', {}, { last: 0 })).to.include({ to: 'target', order: 'sweep' });
    expect(step('cancel', {}, { coming: { round: 0 } })).to.include({ to: 'target', order: 'sweep' });
    expect(step('cancel', {}, {})).to.deep.equal({ type: 'phase', phase: 'done' });
  });
});
