import { AppError } from '@lolraft/raft-core';
import { encodeError } from '@lolraft/raft-core/internal';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { expect } from 'chai';
import { z } from 'zod';
import { defineApp } from '../src/index.js';
import { TestLog, thrown } from './support/log.js';

function logWith(go: StandardSchemaV1): TestLog {
  return new TestLog(
    defineApp({ name: 'test', state: () => ({}), input: { go }, commands: { go: (_, input) => input } }),
  );
}

function schema(vendor: string, validate: (value: unknown) => unknown): StandardSchemaV1 {
  return { '~standard': { version: 1, vendor, validate } } as StandardSchemaV1;
}

describe('the error of a schema', () => {
  it('has the path and the message of each issue', () => {
    const log = logWith(z.object({ seats: z.array(z.number('no number')) }));
    expect(thrown(() => log.prepare('go', { seats: [1, 'x'] })).data).to.deep.equal({
      issues: [{ path: ['seats', 1], message: 'no number' }],
    });
  });

  it('has the first issues if not all fit', () => {
    const log = logWith(z.array(z.number('ü'.repeat(5_000))));
    const { appCode, data } = thrown(() => log.prepare('go', Array(1_000).fill('x')));
    expect(appCode).to.equal('INVALID_INPUT');
    expect(data).to.deep.equal({ issues: [0, 1, 2].map((i) => ({ path: [i], message: 'ü'.repeat(500) })) });
  });

  it('does not arise from falsy issues', () => {
    expect(logWith(schema('own', (value) => ({ value, issues: null }))).call('go', 1)).to.equal(1);
  });

  it('says that Yup is asynchronous', () => {
    const log = logWith(schema('yup', async (value) => ({ value })));
    expect(thrown(() => log.prepare('go', 1)).message).to.include('Yup, which validates asynchronously');
  });
});

describe('the error of a command', () => {
  it('keeps its bytes for a client of an older build', () => {
    const refuse = (): never => {
      throw new AppError('SOLD_OUT', 'taken', { data: { seat: 4 } });
    };
    const log = new TestLog(defineApp({ name: 'test', state: () => ({}), commands: { refuse } }));
    thrown(() => log.call('refuse'));
    expect(log.responses.at(-1)).to.deep.equal(encodeError(new AppError('SOLD_OUT', 'taken')));
  });
});
