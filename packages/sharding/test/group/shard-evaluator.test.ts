import { expect } from 'chai';
import { encodeOrder } from '../../src/group/orders.js';
import { shardEvaluator } from '../../src/group/shard-evaluator.js';

const ORDER = encodeOrder({ type: 'keep', move: 1 });
const [SERVED, ELSEWHERE, CHANGES, PLACEHOLDER] = [1, 2, 3, 4].map((byte) => Uint8Array.of(byte)) as [
  Uint8Array,
  Uint8Array,
  Uint8Array,
  Uint8Array,
];

const slot = (index: number, appliedIndex: number, term = 1) => ({
  term,
  index,
  appliedIndex,
  isIdle: true,
  maxBytes: 1,
});
const newEvaluator = () =>
  shardEvaluator(
    { evaluate: () => CHANGES, placeholder: () => PLACEHOLDER, endBatch: () => undefined },
    (payload) => payload === SERVED,
  );

describe('the evaluator of a shard', () => {
  it('evaluates only commands for keys that the group serves', () => {
    const evaluator = newEvaluator();
    expect([SERVED, ELSEWHERE, ORDER].map((payload) => evaluator.evaluate(payload, slot(1, 0)))).to.deep.equal([
      CHANGES,
      PLACEHOLDER,
      ORDER,
    ]);
    expect(evaluator.placeholder(ORDER)).to.equal(ORDER);
  });

  it('holds commands until the order before them is applied', () => {
    const evaluator = newEvaluator();
    evaluator.evaluate(ORDER, slot(5, 3));
    evaluator.endBatch(5);
    expect([4, 5].map((applied) => evaluator.evaluate(SERVED, slot(6, applied)))).to.deep.equal([undefined, CHANGES]);
  });

  it('does not wait for an order that has not entered the log, or is of an earlier term', () => {
    const evaluator = newEvaluator();
    evaluator.evaluate(ORDER, slot(5, 4));
    expect(evaluator.evaluate(SERVED, slot(5, 4, 2))).to.equal(CHANGES);
    evaluator.endBatch(4);
    expect(evaluator.evaluate(SERVED, slot(5, 4))).to.equal(CHANGES);
  });
});
