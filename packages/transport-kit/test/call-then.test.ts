import { DEFAULT_GROUP, OverloadedError } from '@lolraft/raft-core';
import { callHandler } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { linked } from './support/linked.js';

const REQUEST = { type: 'takeSnapshot', group: DEFAULT_GROUP } as const;
const RESPONSE = { type: 'takeSnapshot', index: 1, size: 2 } as const;

describe('a call without a promise', () => {
  it('gets its response, and goes through an overridden `call`', async () => {
    const { client } = linked({ onCall: () => Promise.resolve(RESPONSE) });
    const sendRequest = () => new Promise((resolve, reject) => client.callThen(REQUEST, {}, { resolve, reject }));
    expect(await sendRequest()).to.deep.equal(RESPONSE);
    const call = client.call.bind(client);
    const seen: unknown[] = [];
    client.call = (request, options) => {
      seen.push(request);
      return call(request, options);
    };
    expect([await sendRequest(), seen]).to.deep.equal([RESPONSE, [REQUEST]]);
    await client.close();
  });

  it('is never rejected synchronously', async () => {
    const { client } = linked({});
    await client.close();
    const ends: unknown[] = [];
    client.callThen(REQUEST, {}, { resolve: () => expect.fail('answered'), reject: (error) => void ends.push(error) });
    expect(ends).to.deep.equal([]);
    await Promise.resolve();
    expect(ends[0]).to.include({ code: 'CLOSED' });
  });
});

describe('a response without a promise', () => {
  it('counts once', async () => {
    const { client } = linked({
      onCall: callHandler((_request, _context, end) => {
        end.resolve(RESPONSE);
        end.reject(new OverloadedError('too late'));
      }),
    });
    expect(await client.call(REQUEST)).to.deep.equal(RESPONSE);
    await client.close();
  });

  it('is not sent synchronously from within its handler', async () => {
    const calls = 256;
    const ends: (() => void)[] = [];
    let sentMeanwhile: number | undefined;
    const { client, answers } = linked({
      onCall: callHandler((_request, _context, end) => {
        if (ends.push(() => end.resolve(RESPONSE)) < calls) return;
        const before = answers();
        for (const respond of ends) respond();
        sentMeanwhile = answers() - before;
      }),
    });
    await Promise.all(Array.from({ length: calls }, () => client.call(REQUEST)));
    expect(sentMeanwhile).to.equal(0);
    await client.close();
  });
});
