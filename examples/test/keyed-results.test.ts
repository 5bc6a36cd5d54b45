import { type SnapshotSource, AppError, AppFailedError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { keyedApp } from '../keyed/app.js';
import { keyedCodec } from '../keyed/codec.js';

type Value = Record<string, unknown>;
type Step = (value: Value) => unknown;

const codec = keyedCodec<unknown, unknown, unknown>();
const textOf = (pieces: unknown): string => Buffer.concat([...(pieces as Iterable<Uint8Array>)]).toString();

/** A keyed app with one key, whose commands are functions from the old value to the new one. */
function replica({ isStrict = true, strict = false } = {}) {
  const steps: Step[] = [];
  const lines: string[] = [];
  const app = keyedApp<number, unknown, string>(
    { strict, keyOf: () => 'k', apply: (value, at) => ({ value: steps[at]?.(value as Value), answer: 'done' }) },
    { log: (line) => lines.push(line) },
  );
  const write = (step: Step): unknown => {
    const index = steps.push(step);
    const [response] = app.apply([
      { index, term: 1, time: 0, payload: codec.command.encode({ command: index - 1, isStrict }) },
    ]) as Uint8Array[];
    return codec.response.decode(response as Uint8Array);
  };
  const read = (): unknown =>
    codec.answer.decode(app.query(codec.query.encode({ range: { from: '' }, limit: 1 })) as Uint8Array)[0]?.[1];
  return { app, lines, write, read };
}

const changeAndThrow =
  (error: Error): Step =>
  (value) => {
    (value['list'] as unknown[]).unshift(0);
    delete value['first'];
    value['added'] = true;
    throw error;
  };
const initial = (): Value => ({ first: 1, list: [1, { deep: 2 }] });

/** A command of the former `KeyedClient`. */
const FORMER = { isStrict: false };

describe('a throw in apply of a keyed app', () => {
  it('leaves the value as it was, also for a snapshot that is under way', () => {
    const { app, write, read } = replica();
    write(initial);
    const view = app.snapshot?.() as SnapshotSource;
    expect(() => write(changeAndThrow(new Error('no'))))
      .to.throw(AppError, 'no')
      .that.includes({ appCode: 'APPLY_FAILED', outcome: 'not_applied' });
    expect(read()).to.deep.equal(initial());
    expect(textOf(view.read())).to.equal(`${JSON.stringify(['k', initial()])}\n`);
  });

  it('undoes a change before an AppError, unless a former command has kept it', () => {
    for (const options of [{}, { ...FORMER, strict: true }, FORMER]) {
      const { write, read } = replica(options);
      write(initial);
      expect(() => write(changeAndThrow(new AppError('NO', 'no')))).to.throw(AppError, 'no');
      if (options === FORMER) expect(read()).to.have.property('added', true);
      else expect(read()).to.deep.equal(initial());
    }
  });

  it('stops the replica that is out of stack', () => {
    const endless: Step = (value) => [endless(value)];
    expect(() => replica().write(endless)).to.throw(AppFailedError);
  });
});

describe('a value that does not survive a JSON round trip', () => {
  const cycle: Value = {};
  cycle['self'] = cycle;
  const values: Readonly<Record<string, unknown>> = {
    'a Set in "tags"': { tags: new Set([1]) },
    'a Date': [new Date(0)],
    'NaN in "sum"': { a: { sum: NaN } },
    'a bigint': 1n,
    'undefined in an array': [undefined],
    'a cycle': cycle,
  };

  for (const [problem, value] of Object.entries(values)) {
    it(`is refused: ${problem}`, () => {
      for (const { write, read } of [replica(), replica({ ...FORMER, strict: true })]) {
        write(initial);
        expect(() => write(() => value))
          .to.throw(AppError, problem)
          .with.property('appCode', 'NOT_JSON');
        expect(read()).to.deep.equal(initial());
      }
    });

    it(`keeps the result of a former command, with a warning: ${problem}`, () => {
      const { lines, write } = replica(FORMER);
      expect(write(() => value)).to.equal('done');
      expect(lines.join()).to.include(problem).and.include('index 1');
    });
  }
});

describe('the comparison of a keyed app', () => {
  const stateOf = (value: unknown): string => {
    const { app, write } = replica();
    write(() => value);
    const view = app.comparison?.state?.() as SnapshotSource;
    write(() => 'later');
    return textOf(view.read());
  };

  it('depends on the values, and not on the order of their fields', () => {
    expect(stateOf({ a: 1, b: [{ c: 2, d: 3 }] })).to.equal(stateOf({ b: [{ d: 3, c: 2 }], a: 1, e: undefined }));
    expect(stateOf({ a: 1 })).to.not.equal(stateOf({ a: 2 }));
    expect(replica().app.comparison?.repair).to.not.equal(true);
  });
});
