import { InvalidArgumentError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { checkMemberAddress, formatAddress, parseListen } from '../src/address.js';
import { Backoff } from '../src/connection/backoff.js';
import { encodeBatches } from '../src/connection/batching.js';
import { fitReason } from '../src/connection/close-codes.js';
import { DeadlineScanner } from '../src/deadline-scanner.js';
import { unfragmentedFraming } from '../src/connection/framing.js';
import { IdleDetector } from '../src/connection/idle-detector.js';

describe('addresses', () => {
  it('to listen at are loopback unless they name a host', () => {
    expect(parseListen(7001)).to.deep.equal({ host: '127.0.0.1', port: 7001 });
    expect(parseListen('7001')).to.deep.equal({ host: '127.0.0.1', port: 7001 });
    expect(parseListen({ port: 0 })).to.deep.equal({ host: '127.0.0.1', port: 0 });
    expect(parseListen('0.0.0.0:0')).to.deep.equal({ host: '0.0.0.0', port: 0 });
    expect(parseListen('[::1]:65535')).to.deep.equal({ host: '::1', port: 65_535 });
    expect(parseListen({ host: 'n1.example', port: 1 })).to.deep.equal({ host: 'n1.example', port: 1 });
    for (const bad of [
      '',
      'host',
      'host:',
      ':1',
      'a b:1',
      '::1:5',
      'host:65536',
      'ws://host:1',
      { port: 1.5 },
      -1,
      NaN,
    ]) {
      expect(() => parseListen(bad), JSON.stringify(bad)).to.throw('is not valid');
    }
  });

  it('of members are rejected with a suggestion if they cannot be dialled', () => {
    const schemes = ['ws', 'wss'];
    for (const good of [
      'ws://n1:7001',
      'wss://n1.example:443',
      'ws://[::1]:1',
      'ws://10.0.0.1:65535',
      'WS://n1:80',
      'wss://n1',
      'ws://n1/',
    ])
      checkMemberAddress(good, schemes);
    for (const [bad, why] of [
      ['127.0.0.1:7001', 'it does not begin with ws: or wss:, as in ws://127.0.0.1:7001'],
      ['n1', 'as in ws://n1:7001'],
      ['', 'as in ws://host:7001'],
      ['grpc://n1:7001', 'the nodes of this cluster speak ws: or wss:, as in ws://n1:7001'],
      ['ws://n1:0', 'no port from 1 to 65535'],
      ['ws://n1:65536', 'no port from 1 to 65535'],
      ['ws://:7001', 'it names no host, as in ws://host:7001'],
    ] as const)
      expect(() => checkMemberAddress(bad, schemes), bad).to.throw(InvalidArgumentError, why);
    expect(() => checkMemberAddress('grpc://n1', ['grpc'])).to.throw(
      'it names no port from 1 to 65535, as in grpc://n1:7001',
    );
  });

  it('of a listener have brackets for IPv6', () => {
    expect(formatAddress('wss', '::1', 5)).to.equal('wss://[::1]:5');
    expect(formatAddress('grpc', '127.0.0.1', 5)).to.equal('grpc://127.0.0.1:5');
  });
});

describe('unfragmented messages', () => {
  it('are sent one by one in order, and are counted while queued', () => {
    const { writer, reader } = unfragmentedFraming('client');
    expect(writer.nextFrame()).to.equal(undefined);
    const messages = [Uint8Array.of(1), Uint8Array.of(2, 3)];
    for (const [i, bytes] of messages.entries()) writer.offer('server', 'service', bytes, i + 1);
    expect([writer.pendingMessages(), writer.pendingBytes()]).to.deep.equal([3, 3]);
    expect(writer.nextFrame()).to.equal(messages[0]);
    expect([writer.pendingMessages(), writer.pendingBytes()]).to.deep.equal([2, 2]);
    expect(writer.nextFrame()).to.equal(messages[1]);
    expect([writer.pendingMessages(), writer.pendingBytes()]).to.deep.equal([0, 0]);
    expect(reader.read(Uint8Array.of(9))).to.deep.equal([
      { type: 'client', class: 'service', bytes: Uint8Array.of(9) },
    ]);
  });
});

describe('back-off', () => {
  it('picks a random delay below a bound that doubles up to its cap', () => {
    const backoff = new Backoff({ first: 50, cap: 1000 }, () => 1);
    const waits = Array.from({ length: 8 }, () => backoff.next());
    expect(waits).to.deep.equal([50, 100, 200, 400, 800, 1000, 1000, 1000]);
    backoff.reset();
    expect(backoff.next()).to.equal(50);
    backoff.exhaust();
    expect(backoff.next()).to.equal(1000);
    expect(new Backoff({ first: 50, cap: 1000 }, () => 0).next()).to.equal(0);
  });
});

describe('the idle detector', () => {
  it('pings once and then times out, and any byte resets it', () => {
    const detector = new IdleDetector();
    const check = (now: number, bytes: number): string => detector.judge(now, bytes, { interval: 100, timeout: 300 });
    expect(check(0, 0)).to.equal('fine');
    expect(check(99, 0)).to.equal('fine');
    expect(check(100, 0)).to.equal('ping');
    expect(check(200, 0)).to.equal('fine');
    expect(check(299, 1)).to.equal('fine');
    expect(check(400, 1)).to.equal('ping');
    expect(check(599, 1)).to.equal('dead');
  });
});

describe('deadlines', () => {
  it('expire each call on time, in whatever order they were added', async () => {
    const calls = new Set<{ deadline: number }>();
    const late: number[] = [];
    const deadlines = new DeadlineScanner(
      () => calls,
      (call) => {
        calls.delete(call);
        late.push(performance.now() - call.deadline);
      },
    );
    const now = performance.now();
    for (const after of [40, 10, 30, 20, Infinity]) {
      const call = { deadline: now + after };
      calls.add(call);
      deadlines.add(call);
    }
    await until(() => calls.size === 1, 'all but the one without a deadline are over');
    deadlines.stop();
    expect(late).to.have.length(4);
    for (const delay of late) expect(delay).to.be.at.least(0);
  });
});

describe('batches', () => {
  it('are split by size and count, keep their order, and drop only invalid messages', () => {
    const batches: number[][] = [];
    const invalid: number[] = [];
    encodeBatches(
      [1, 2, 3, 50, 4, 5, 6, 7],
      (size) => size,
      { bytes: 10, messages: 3 },
      (batch) => {
        if (batch.includes(5)) throw new Error('5 is not valid');
        return Uint8Array.from(batch);
      },
      (bytes) => batches.push([...bytes]),
      (message) => invalid.push(message),
    );
    expect(batches).to.deep.equal([[1, 2, 3], [50], [4], [6], [7]]);
    expect(invalid).to.deep.equal([5]);
  });
});

describe('close reasons', () => {
  it('are truncated to fit a close frame, at a character boundary', () => {
    expect(fitReason('short')).to.equal('short');
    expect(fitReason('x'.repeat(200))).to.have.length(123);
    const cut = fitReason('\u{1f680}'.repeat(50));
    expect(cut).to.equal('\u{1f680}'.repeat(30));
  });
});
