import {
  AppError,
  type AppliedCommand,
  ProtocolError,
  type SnapshotSource,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type ShardableApp, ShardApp, type MoveStatus } from '../../src/index.js';
import { decodeShardResponse, encodeOrder, encodeShardQuery } from '../../src/group/orders.js';
import { NOT_HERE } from '../../src/group/not-here.js';
import { mapApp, mapCodec } from '../support/map-app.js';

const put = (key: string, value = key): Uint8Array => mapCodec.command.encode({ op: 'put', key, value });
const entries = (...payloads: Uint8Array[]): AppliedCommand[] =>
  payloads.map((payload, i) => ({ index: i + 1, term: 1, time: i, payload }));
const codeOf = (response: Uint8Array): string => {
  try {
    unwrapResponse(response);
    return 'none';
  } catch (error) {
    return error instanceof AppError ? error.appCode : String(error);
  }
};

const LEAVE = encodeOrder({ type: 'leave', move: 1, range: { from: 'm' } });
const LAST_ROUND = encodeOrder({ type: 'round', move: 1, round: 1, isLast: true });

async function stored(source: SnapshotSource, pieceBytes = 7): Promise<StoredSnapshot> {
  const pieces: Uint8Array[] = [];
  for await (const piece of source.read()) pieces.push(new Uint8Array(piece));
  const bytes = Buffer.concat(pieces);
  return {
    ...{ index: 9, term: 1, time: 5 },
    // Unrealistically small pieces, so that they split anywhere.
    read: async function* () {
      for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes);
    },
  };
}

describe('the app of a shard', () => {
  it('decides in the order of the log, also within a batch', () => {
    const app = new ShardApp(mapApp(), { begins: 'with everything' });
    const responses = app.apply(entries(put('z'), LEAVE, put('z'), LAST_ROUND, put('z'), put('a'))) as Uint8Array[];
    expect([0, 2, 4, 5].map((i) => codeOf(responses[i]!))).to.deep.equal(['none', 'none', NOT_HERE, 'none']);
    expect(mapCodec.response.decode(responses[2]!)).to.equal('z');
    expect(decodeShardResponse<MoveStatus>(responses[3]!).value.leaving).to.deep.equal({
      round: 1,
      isReleased: true,
      touched: 0,
    });
  });

  it('lets only an administrator read the copy of a move', () => {
    const app = new ShardApp(mapApp(), { begins: 'with everything' });
    const copy = encodeShardQuery({ type: 'copy', move: 1, round: 0, from: '', maxBytes: 1 });
    expect([copy, encodeShardQuery({ type: 'standing' })].map((each) => app.roleOfQuery(each))).to.eql([
      'admin',
      'read',
    ]);
  });

  it('gives the same responses if the app is asynchronous or works in steps', async () => {
    const log = (): AppliedCommand[] => entries(put('z'), LEAVE, put('z', 'new'), LAST_ROUND, put('z'), put('a'));
    const plain = new ShardApp(mapApp(), { begins: 'with everything' }).apply(log());
    const inner = mapApp();
    const slow: ShardableApp = { ...inner, apply: async (commands) => inner.apply(commands) };
    expect(await new ShardApp(slow, { begins: 'with everything' }).apply(log())).to.deep.equal(plain);
    const other = mapApp();
    const stepwise: ShardableApp = {
      ...other,
      applyInSteps: function* (commands) {
        const responses: Uint8Array[] = [];
        for (const command of commands) {
          yield undefined;
          responses.push(...(other.apply([command]) as Uint8Array[]));
        }
        return responses;
      },
    };
    const steps = new ShardApp(stepwise, { begins: 'with everything' }).applyInSteps!(log());
    let pauses = 0;
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) pauses++;
    expect(step.value).to.deep.equal(plain);
    expect(pauses).to.equal(3);
  });

  it('refuses queries about keys that it does not serve', () => {
    const app = new ShardApp(mapApp(), { begins: 'with nothing' });
    expect(() => app.query(mapCodec.query.encode({ key: 'a' })))
      .to.throw(AppError)
      .with.property('appCode', NOT_HERE);
  });

  it('restores its snapshot from pieces of any size', async () => {
    const app = new ShardApp(mapApp(), { begins: 'with everything' });
    void app.apply(entries(put('a'), LEAVE, put('z'), LAST_ROUND));
    for (const pieceBytes of [1, 7, 1_000]) {
      const inner = mapApp();
      const next = new ShardApp(inner, { begins: 'with everything' });
      await next.install(await stored(app.snapshot!(), pieceBytes));
      expect(next.holdings.standing()).to.deep.equal(app.holdings.standing());
      expect([...inner.state.keys()]).to.deep.equal(['a', 'z']);
    }
  });

  it('serves no key between a forced recovery and its end, also after a snapshot', async () => {
    const forced = new ShardApp(mapApp(), { begins: 'with everything' });
    await forced.apply(entries(put('a'), encodeOrder({ type: 'halt', move: 9, drop: [], isForced: true })));
    const received: unknown[] = [];
    const app = new ShardApp(
      { ...mapApp(), onServing: ({ held }) => received.push(held) },
      { begins: 'with everything' },
    );
    await app.install(await stored(forced.snapshot!()));
    const held = [{ from: '', to: 'm' }];
    const responses = await app.apply(entries(put('b'), encodeOrder({ type: 'settle', move: 9, held }), put('b')));
    expect(responses.map(codeOf)).to.deep.equal([NOT_HERE, 'none', 'none']);
    expect(received).to.deep.equal([[], held]);
  });

  it('restores the state of an app that was not sharded', async () => {
    const former = mapApp();
    void former.apply(entries(put('a')));
    const inner = mapApp();
    const app = new ShardApp(inner, { begins: 'with everything' });
    await app.install(await stored(former.snapshot!(), 3));
    expect([...inner.state.keys()]).to.deep.equal(['a']);
    expect(app.holdings.serves('z')).to.equal(true);
  });

  it('refuses orders that it does not know before they are in the log', () => {
    const app = new ShardApp(mapApp(), { begins: 'with everything' });
    const unknown = encodeOrder({ type: 'fly', move: 1 } as never);
    const info = { clusterVersion: 1 };
    expect(() => app.validate(unknown, info)).to.throw(ProtocolError);
    expect(() => app.validate(LEAVE.subarray(0, 20), info)).to.throw(ProtocolError);
    expect(() => app.query(encodeShardQuery({ type: 'why' } as never))).to.throw(ProtocolError);
    app.validate(LEAVE, info);
    app.validate(put('a'), info);
  });
});
