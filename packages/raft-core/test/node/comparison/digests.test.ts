import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { AppError } from '../../../src/model/errors.js';
import { nodeId } from '../../../src/model/ids.js';
import { encodeError } from '../../../src/node/app/app-responses.js';
import { decodeCheck, type Digest, encodeCheck } from '../../../src/node/comparison/check-entry.js';
import { hashBytes, hashResponseInSteps, StreamHash } from '../../../src/node/comparison/hashes.js';
import { ResultDigest } from '../../../src/node/comparison/result-digest.js';
import { Tally } from '../../../src/node/comparison/tally.js';
import { bootstrapConfiguration } from '../../../src/node/bootstrap/bootstrap.js';
import { bytes } from '../../support/sum-app.js';

function streamHash(...pieces: Uint8Array[]): number {
  const hash = new StreamHash();
  for (const piece of pieces) hash.add(piece);
  return hash.value;
}

function resultsOf(...responses: Uint8Array[]): number | undefined {
  const digest = new ResultDigest(0);
  for (const [i, response] of responses.entries()) digest.add(i + 1, response);
  return digest.store().results?.[3];
}

const state = (value: number): Digest => ({ kind: 'state', format: 7, after: 0, value, support: 'unconfirmed' });

describe('digests', () => {
  it('of responses still distinguish inputs that open a million objects', () => {
    const of = (text: string) => resultsOf(bytes('{'.repeat(1_000_000) + text));
    expect(of('{"a":1},"b":2}')).not.to.equal(of('{"a":2},"b":1}'));
  });

  it('of responses ignore the order of keys in JSON, and nothing else', () => {
    const reversed = (_key: string, value: unknown) =>
      typeof value === 'object' && value !== null && !Array.isArray(value)
        ? Object.fromEntries(Object.entries(value).reverse())
        : value;
    const of = (text: string) => resultsOf(bytes(text));
    fc.assert(
      fc.property(fc.jsonValue(), (value) => of(JSON.stringify(value)) === of(JSON.stringify(value, reversed))),
      { seed: 1 },
    );
    const different = [
      ...['{"a":1,"b":2}', '{"a":2,"b":1}', '{"a":[1,2,3]}', '{"a":[1,3,2]}', '[{"a":1},{"b":2}]', '[{"b":2},{"a":1}]'],
      ...['{"a":{"b":1},"c":2}', '{"a":{"b":1,"c":2}}', '{"a":"\\",x,y,z"}', '{"a":"\\",y,x,z"}', '{}', '{{}}'],
      ...['1{a,b', '2{a,b', '1{c,b', '1{a,c', '}', '{]a,b,c}', '{]a,c,b}'],
    ];
    expect(new Set(different.map(of)).size).to.equal(different.length);
  });

  it('have the published values of their hashes, which logs keep for ever', () => {
    expect(hashBytes(bytes('foobar'))).to.equal(0xbf9cf968);
    expect(streamHash(bytes('The quick brown fox jumps over the lazy dog'))).to.equal(0x2e4ff723);
    expect(resultsOf(bytes('a'), bytes('b'))).to.equal(0x1e3234db);
  });

  it('of a state do not depend on how it is split into pieces', () => {
    fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 11 })), (pieces) => {
        expect(streamHash(...pieces)).to.equal(streamHash(Buffer.concat(pieces)));
      }),
    );
  });

  it('of results depend on their order, and on the code of an error but not on its message', () => {
    expect(resultsOf(bytes('a'), bytes('b'))).to.not.equal(resultsOf(bytes('b'), bytes('a')));
    const error = (code: string, message: string): unknown => resultsOf(encodeError(new AppError(code, message)));
    expect(error('SOLD_OUT', 'one engine')).to.equal(error('SOLD_OUT', 'another\nengine'));
    expect(error('SOLD_OUT', '')).to.not.equal(error('CLOSED', ''));
  });

  it('have a fixed encoding, and a payload of a newer build is ignored', () => {
    const report = { type: 'report', mark: 258, digests: [{ ...state(0xaabbccdd), support: 'majority' }] } as const;
    const encoded = encodeCheck(report);
    expect(Buffer.from(encoded).toString('hex')).to.equal('030201000000000000010107000000ddccbbaa0000000000000000');
    expect(decodeCheck(encoded)).to.deep.equal(report);
    for (const unknown of [new Uint8Array(0), new Uint8Array(9).fill(9), encoded.subarray(0, 20)])
      expect(decodeCheck(unknown)).to.equal(undefined);
  });

  it('rule 23: have a majority only if more than half of the voters have the same value', () => {
    const configuration = bootstrapConfiguration(['a', 'b', 'c', 'd'].map((id) => ({ id, address: `mem:${id}` })));
    const support = (votes: Record<string, number>): unknown => {
      const tally = new Tally(configuration);
      for (const [id, value] of Object.entries(votes)) tally.votes.set(nodeId(id), [state(value)]);
      return tally.byMajority().map(({ support, value }) => `${support} ${value}`);
    };
    expect(support({ a: 1, b: 2, c: 2, d: 2 })).to.deep.equal(['majority 2']);
    expect(support({ a: 1, b: 1, c: 2, d: 2 })).to.deep.equal(['disputed 1']);
    expect(support({ a: 1, b: 1, learner: 1 })).to.deep.equal(['unconfirmed 1']);
  });
});

describe('the hash of a long response', () => {
  it('is the same in steps, also if a step ends within an object or an escape', () => {
    for (let shift = 0; shift < 12; shift++) {
      const text = `{"${'k'.repeat(shift)}":[${'{"a":"\\"}"},'.repeat(50_000)}1],"b":{`;
      const response = new TextEncoder().encode(text);
      const work = hashResponseInSteps(response, response.length);
      let [step, steps] = [work.next(), 0];
      for (; step.done !== true; step = work.next()) steps++;
      const digest = new ResultDigest(0);
      digest.add(1, response, step.value);
      expect([digest.store().results?.[3], steps]).to.deep.equal([resultsOf(response), 3]);
    }
  });
});
