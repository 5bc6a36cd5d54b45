import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import {
  encodeEvent,
  encodeWatchResponse,
  type WatchEvent,
  WatchResponseDecoder,
} from '../../src/watch/response-codec.js';
import { decodeWatchRequest } from '../../src/watch/request-codec.js';
import { WatchRequests } from '../../src/watch/watch-requests.js';

const bytes = (minLength: number): fc.Arbitrary<Uint8Array> => fc.uint8Array({ minLength, maxLength: 20 });
const number = fc.oneof(fc.nat(300), fc.maxSafeNat());
const keyValue = fc.record({
  ...{ key: bytes(1), value: bytes(0), createRevision: number, modRevision: number, version: number },
  lease: number,
});
const event = fc.record({
  ...{ key: bytes(1), revision: number, kv: fc.option(keyValue, { nil: undefined }) },
  previous: fc.option(keyValue, { nil: undefined }),
});

describe('messages of watches', () => {
  it('round-trip', () => {
    const moved = fc.record({
      ...{ range: fc.record({ key: bytes(1), rangeEnd: bytes(0) }), revision: number, move: number },
      group: fc.string(),
    });
    const end = fc.oneof(
      fc.record({ message: fc.string(), oldestRevision: number }),
      fc.record({ message: fc.string(), moved }),
    );
    const update = fc.record({
      ...{ ids: fc.array(fc.nat(2 ** 32 - 1), { minLength: 1 }), revision: number, events: fc.array(event) },
      more: fc.boolean(),
      end: fc.option(end, { nil: undefined }),
    });
    const leader = fc.option(fc.boolean(), { nil: undefined });
    fc.assert(
      fc.property(fc.array(update, { maxLength: 5 }), leader, fc.boolean(), (updates, hasLeader, isSharded) => {
        const encoded = encodeWatchResponse(
          updates.map(({ events, end: why, ...rest }) => ({
            ...rest,
            events: events.flatMap(encodeEvent),
            ...(why && { end: why }),
          })),
          hasLeader,
          isSharded,
        );
        const changeOf = ({ key, kv, previous }: WatchEvent, revision: number): object =>
          kv === undefined
            ? { type: 'delete', revision, key, prevKv: previous }
            : { type: 'put', revision, ...kv, prevKv: previous };
        expect(new WatchResponseDecoder().decode(encoded)).to.deep.equal({
          updates: updates.map(({ events, ...rest }) => ({
            ...rest,
            changes: events.map((one) => changeOf(one, rest.revision)),
          })),
          hasLeader,
          isSharded,
        });
      }),
    );
  });

  it('have an event in two parts if both of its values are too large for one', () => {
    const kv = { key: Uint8Array.of(1), createRevision: 2, modRevision: 3, version: 2, lease: 0 };
    const large = new Uint8Array(2 ** 21);
    const parts = encodeEvent({
      ...{ key: kv.key, revision: 3, kv: { ...kv, value: large } },
      previous: { ...kv, value: large.slice(1) },
    });
    expect(parts).to.have.length(2);
    const decoder = new WatchResponseDecoder();
    const [first, second] = parts.map((part, i) =>
      decoder.decode(encodeWatchResponse([{ ids: [1], revision: 3, events: [part], more: i === 0 }], undefined)),
    );
    expect(first?.updates[0]?.changes).to.deep.equal([]);
    const [change] = second?.updates[0]?.changes ?? [];
    expect([change?.type === 'put' && change.value.length, change?.prevKv?.value.length]).to.deep.equal([
      ...[large.length, large.length - 1],
    ]);
  });

  it('batch the requests of one tick, and omit watches that have ended', async () => {
    const requests = new WatchRequests('other');
    const range = { key: Uint8Array.of(1), rangeEnd: new Uint8Array(0) };
    for (const id of [1, 2, 3]) requests.begin(id, { range, previous: id === 1, only: 'puts' }, id, 100);
    requests.end(2);
    requests.grant(1, 5);
    requests.grant(1, 6);
    const decoded = async (): Promise<unknown> => {
      const next = await requests.next();
      return next.done === true ? undefined : decodeWatchRequest(next.value);
    };
    const begun = (id: number): object => ({
      ...{ id, range, revision: id, previous: id === 1, only: 'puts', credit: 100, move: 0 },
    });
    expect(await decoded()).to.deep.equal({
      ...{ group: 'other', end: [], begin: [begun(1), begun(3)], credit: [{ id: 1, credit: 11 }] },
    });
    const next = decoded();
    requests.end(3);
    expect(await next).to.deep.equal({ group: '', end: [3], begin: [], credit: [] });
    const last = decoded();
    await requests.return();
    expect(await last).to.equal(undefined);
  });

  it('are rejected if invalid', () => {
    for (const [message, why] of [
      [[0x1a, 0x02, 0x12, 0x00], 'the id'],
      [[0x1a, 0x02, 0x08, 0x01], 'the key is empty'],
      [[0x1a, 0x09, 0x08, 0x01, 0x12, 0x01, 0x61, 0x30, 0x01, 0x38, 0x01], 'has no events'],
      [[0x7a, 0x00], 'cannot be read'],
    ] as const)
      expect(() => decodeWatchRequest(Uint8Array.from(message)))
        .to.throw(why)
        .with.property('code', 'INVALID_ARGUMENT');
  });
});
