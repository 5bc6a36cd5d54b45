import { expect } from 'chai';
import { describe, it } from 'mocha';
import { RangeOwnership, type Order } from '../../src/index.js';
import { ALL_KEYS, rangeOf } from '../../src/keys/key-range.js';
import { mapApp, mapCodec, type MapApp } from '../support/map-app.js';

/** A group without a log: its app, and what it serves. */
class Group {
  readonly app: MapApp = mapApp();
  ownership: RangeOwnership;
  #index = 0;

  constructor(isFirst: boolean) {
    this.ownership = new RangeOwnership({ held: isFirst ? [ALL_KEYS] : [], last: 0 });
  }

  put(key: string, value: string): boolean {
    if (!this.ownership.serves(key)) return false;
    this.ownership.touch(key);
    const payload = mapCodec.command.encode({ op: 'put', key, value });
    void this.app.apply([{ index: ++this.#index, term: 1, time: 0, payload }]);
    return true;
  }

  give(order: Order, bytes = new Uint8Array()) {
    this.ownership.obey(order, bytes, this.app, { index: ++this.#index, time: 0 });
    return this.ownership.standing();
  }

  /** Restarts from the stored state. */
  restart(): void {
    this.ownership = new RangeOwnership(JSON.parse(JSON.stringify(this.ownership.freeze())));
  }
}

const move = 7;
const range = { from: 'm' };

/** Copies a piece of a round. @returns a function that sends it to the target again. */
function copy(from: Group, to: Group, round: number, first = range.from, maxBytes = 1_000) {
  const copied = from.ownership.copy({ move, round, from: first, maxBytes }, from.app, 0)!;
  const again = (): void => {
    to.give({ type: 'put', move, round, from: first, ...copied.piece }, Buffer.concat(copied.bytes));
  };
  again();
  return { again, next: copied.piece.next };
}

function begin(): [Group, Group] {
  const [source, target] = [new Group(true), new Group(false)];
  for (const key of ['a', 'm', 'n', 'z']) source.put(key, `old ${key}`);
  source.give({ type: 'leave', move, range });
  target.give({ type: 'come', move, range });
  return [source, target];
}

describe('a range that a group serves', () => {
  it('is deleted without an export, if the app can measure its keys', () => {
    const [source] = begin();
    source.give({ type: 'round', move, round: 1, isLast: true });
    source.app.exportKeys = () => expect.fail('it reads values');
    source.app.measureKeys = () => ({ size: 1, next: 'z' });
    expect(source.give({ type: 'sweep', move }).isUnswept).to.equal(true);
    expect([...source.app.state.keys()]).to.have.members(['a', 'z']);
  });

  it('moves to another group with all its writes, and is never served by both', () => {
    const [source, target] = begin();
    const { next } = copy(source, target, 0, 'm', 1);
    expect(next).to.equal('n');
    source.put('m', 'new m');
    source.restart();
    target.restart();
    copy(source, target, 0, next);
    source.give({ type: 'round', move, round: 1, isLast: false });
    copy(source, target, 1);
    source.put('z', 'new z');
    source.give({ type: 'round', move, round: 2, isLast: true });
    expect([source.put('z', 'late'), target.put('z', 'early')]).to.deep.equal([false, false]);
    copy(source, target, 2);
    target.give({ type: 'take', move, round: 2 });
    expect([...target.app.state]).to.have.deep.members([
      ['m', 'new m'],
      ['n', 'old n'],
      ['z', 'new z'],
    ]);
    expect([target.ownership.serves('z'), source.ownership.serves('z'), source.ownership.serves('a')]).to.deep.equal([
      ...[true, false, true],
    ]);
    expect(source.give({ type: 'sweep', move }).isUnswept).to.equal(false);
    expect([...source.app.state.keys()]).to.deep.equal(['a']);
  });

  it('exports its own copies, and refuses anything but bytes', () => {
    const [source] = begin();
    source.give({ type: 'round', move, round: 1, isLast: true });
    const buffer = new Uint8Array(2);
    source.app.exportKeys = () => ({ bytes: buffer.fill(1), next: undefined });
    source.app.exportCommon = () => ({ bytes: buffer.fill(2), next: undefined });
    const exported = () => source.ownership.copy({ move, round: 1, from: 'm', maxBytes: 1_000 }, source.app, 0);
    const { bytes } = exported()!;
    buffer.fill(9);
    expect([...Buffer.concat(bytes)]).to.deep.equal([1, 1, 2, 2]);
    for (const name of ['exportCommon', 'exportKeys'] as const) {
      source.app[name] = () => ({ bytes: 'text' as never, next: undefined });
      expect(exported).to.throw(`the bytes of ${name} must be a Uint8Array`);
    }
  });

  it('takes the common state along, after the last write to its keys', () => {
    const [source, target] = begin();
    const common = ['one', 'two', 'three'];
    const got: string[] = [];
    source.app.exportCommon = (from, maxBytes) => {
      expect(maxBytes).to.be.above(0);
      const at = Number(from);
      return { bytes: Buffer.from(common[at] ?? ''), next: at < 2 ? String(at + 1) : undefined };
    };
    target.app.importCommon = (bytes) => void got.push(Buffer.from(bytes).toString());
    expect(copy(source, target, 0).next).to.equal(undefined);
    expect(got).to.deep.equal([]);
    source.give({ type: 'round', move, round: 1, isLast: true });
    // A piece that is full of keys is followed by one without any.
    for (let from: string | undefined = range.from; from !== undefined; ) {
      const { again, next } = copy(source, target, 1, from, 1);
      again();
      target.restart();
      from = next;
    }
    expect(got).to.deep.equal(common);
    target.give({ type: 'take', move, round: 1 });
    expect([...target.app.state.keys()]).to.have.members(['m', 'n', 'z']);
  });

  it('may have any keys, if the app has no common state', () => {
    const [source, target] = [new Group(true), new Group(false)];
    const last = { from: '\uffff' };
    for (const key of ['\uffff', '\uffff\uffff']) source.put(key, 'v');
    source.give({ type: 'leave', move, range: last });
    target.give({ type: 'come', move, range: last });
    const { next } = copy(source, target, 0, last.from, 1);
    copy(source, target, 0, next);
    source.give({ type: 'round', move, round: 1, isLast: true });
    copy(source, target, 1, last.from);
    target.give({ type: 'take', move, round: 1 });
    expect([...target.app.state.keys()]).to.have.members([...source.app.state.keys()]);
  });

  it('is not served by the target before the last round is complete', () => {
    const [source, target] = begin();
    target.give({ type: 'take', move, round: 0 });
    expect(target.ownership.serves('z')).to.equal(false);
    copy(source, target, 0);
    source.give({ type: 'round', move, round: 1, isLast: true });
    target.give({ type: 'take', move, round: 1 });
    expect(target.ownership.serves('z'), 'the target has round 0 alone').to.equal(false);
  });

  it('begins a round only after the one before, so that none is forgotten', () => {
    const [source] = begin();
    source.put('n', 'new n');
    source.give({ type: 'round', move, round: 1, isLast: false });
    // A delayed order from a coordinator that saw the target complete round 0.
    source.give({ type: 'round', move, round: 1, isLast: true });
    expect(source.ownership.standing().leaving).to.deep.equal({ round: 1, isReleased: false, touched: 0 });
    expect(
      source.ownership.copy({ move, round: 1, from: '', maxBytes: 100 }, source.app, 0)!.piece.ranges[0]!.from,
    ).to.equal('n');
  });

  it('applies each piece once, so that a late one does not restore old data', () => {
    const [source, target] = begin();
    const late = copy(source, target, 0);
    source.put('n', 'new n');
    source.give({ type: 'round', move, round: 1, isLast: true });
    copy(source, target, 1);
    late.again();
    target.give({ type: 'take', move, round: 1 });
    target.put('z', 'newer');
    late.again();
    expect(target.app.state.get('n')).to.equal('new n');
    expect(target.app.state.get('z')).to.equal('newer');
  });

  it('stays at the source if the move is cancelled, despite late orders', () => {
    const [source, target] = begin();
    copy(source, target, 0);
    source.give({ type: 'keep', move });
    target.give({ type: 'sweep', move });
    expect(target.app.state.size).to.equal(0);
    for (const order of [
      { type: 'leave', move, range },
      { type: 'round', move, round: 1, isLast: true },
    ] as const)
      source.give(order);
    for (const order of [
      { type: 'come', move, range },
      { type: 'take', move, round: 0 },
    ] as const)
      target.give(order);
    expect(source.put('z', 'still here')).to.equal(true);
    expect(target.ownership.standing()).to.deep.include({ coming: undefined, held: [], last: move });
  });

  it('ignores orders of an ended move that the group never began', () => {
    const group = new Group(true);
    group.give({ type: 'keep', move });
    group.give({ type: 'leave', move, range });
    group.give({ type: 'leave', move: move - 1, range });
    expect(group.ownership.standing().leaving).to.equal(undefined);
    group.give({ type: 'leave', move: move + 1, range });
    expect(group.ownership.standing().leaving).to.not.equal(undefined);
    group.give({ type: 'leave', move: move + 2, range: { from: 'a' } });
    expect(group.ownership.standing().last, 'one move at a time').to.equal(move + 1);
  });

  it('is exported once more after the last command, even if nothing was written', () => {
    const [source, target] = begin();
    copy(source, target, 0);
    source.give({ type: 'round', move, round: 1, isLast: true });
    const last = source.ownership.copy({ move, round: 1, from: '', maxBytes: 100 }, source.app, 0)!;
    expect(last.piece.ranges).to.have.length(1);
  });

  it('does not leave a group that has only a part of it', () => {
    const group = new Group(false);
    expect(group.give({ type: 'leave', move, range }).last).to.equal(0);
  });

  it('moves completely, also with range writes', () => {
    const [source, target] = begin();
    copy(source, target, 0);
    source.ownership.touch({ from: 'a', to: 'n' });
    void source.app.apply([
      {
        index: 100,
        term: 1,
        time: 0,
        payload: mapCodec.command.encode({ op: 'clear', range: { from: 'a', to: 'n' } }),
      },
    ]);
    source.give({ type: 'round', move, round: 1, isLast: true });
    copy(source, target, 1);
    expect([...target.app.state.keys()].sort()).to.deep.equal(['n', 'z']);
    expect(source.ownership.serves(rangeOf('a'))).to.equal(true);
  });
});

describe('a group with staged shards', () => {
  const [first, second] = [{ from: '', to: 'm' }, { from: 'm' }];
  function staging(): Group {
    const group = new Group(true);
    const staged = [first, second].map((each) => ({ range: each, size: 1 }));
    group.ownership = new RangeOwnership({ held: [ALL_KEYS], last: 0, staged });
    return group;
  }

  it('serves no key', () => {
    expect(staging().put('a', 'new')).to.equal(false);
  });

  it('gives away only whole shards', () => {
    expect(staging().give({ type: 'leave', move, range: { from: '', to: 'c' } }).leaving).to.equal(undefined);
    expect(staging().give({ type: 'leave', move, range: first }).leaving).not.to.equal(undefined);
  });

  it('takes no keys', () => {
    expect(staging().give({ type: 'come', move, range: first }).coming).to.equal(undefined);
  });

  it('keeps the shard of a cancelled move', () => {
    const group = staging();
    group.give({ type: 'leave', move, range: first });
    group.give({ type: 'keep', move });
    expect(group.give({ type: 'sweep', move }).staged?.range).to.deep.equal(first);
  });

  it('keeps exactly the shards that a recovery leaves to it, and counts the others as done', () => {
    const group = staging();
    group.give({ type: 'halt', move, drop: [] });
    group.give({ type: 'settle', move, held: [second] });
    group.restart();
    const { staged, restoreProgress } = group.ownership.standing();
    expect([staged?.range, restoreProgress]).to.deep.equal([second, { done: 1, total: 2 }]);
  });
});

describe('what a group reports to its app', () => {
  it('is a move in the source and the target from their first order on, so that neither migrates', () => {
    const isMoving = ({ ownership }: Group): boolean | undefined => ownership.serving().isMoving;
    expect([new Group(true), new Group(false)].map(isMoving)).to.deep.equal([false, false]);
    expect(begin().map(isMoving)).to.deep.equal([true, true]);
  });
});
