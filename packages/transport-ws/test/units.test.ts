import { expect } from 'chai';
import { describe, it } from 'mocha';
import { parseAddress } from '../src/address.js';
import { WsClientTransport, WsTransport } from '../src/index.js';

describe('addresses', () => {
  it('to dial are ws: or wss:, and nothing but host and port', () => {
    expect(parseAddress('ws://127.0.0.1:7001').href).to.equal('ws://127.0.0.1:7001/lol');
    expect(parseAddress('wss://[::1]:7001/lol').href).to.equal('wss://[::1]:7001/lol');
    for (const bad of [
      '',
      'n1',
      '127.0.0.1:7001',
      'http://h:1',
      'ws://h:1/other',
      'ws://u:p@h:1',
      'ws://h:1?a',
      'ws://h:99999',
    ]) {
      expect(() => parseAddress(bad), bad).to.throw('is not valid');
    }
    for (const host of ['127.0.0.1', 'localhost', 'n1.example.org', '[::1]'])
      expect(() => parseAddress(`${host}:7001`), host).to.throw(`did you mean "ws://${host}:7001"`);
  });

  it('and options that are misspelt are refused', () => {
    const start = (options: object) => () => new WsTransport(options);
    expect(start({ lisen: 7001 })).to.throw('did you mean listen?');
    expect(start({ origin: [] })).to.throw('did you mean origins?');
    expect(start({ limits: { maxConnection: 1 } })).to.throw('did you mean maxConnections?');
    expect(start({ timings: { handshakeTimout: 1 } })).to.throw('did you mean handshakeTimeout?');
  });

  it('with a wildcard host need an advertised address', () => {
    expect(() => new WsTransport({ listen: '0.0.0.0:0' })).to.throw('advertise');
    expect(() => new WsTransport({ listen: '[::]:0' })).to.throw('advertise');
    expect(new WsTransport({ listen: '0.0.0.0:0', advertise: 'ws://n1:7001', insecure: true }).address).to.equal(
      'ws://n1:7001',
    );
    expect(() => new WsTransport({ advertise: 'n1:7001' })).to.throw('is not valid');
    expect(() => new WsTransport().address).to.throw('once the transport has started');
  });
});

describe('options', () => {
  it('that are invalid are rejected at once', () => {
    expect(() => new WsTransport({ limits: { maxMessageBytes: 2 ** 21 - 1 } })).to.throw('limits.maxMessageBytes');
    expect(() => new WsTransport({ limits: { maxQueuedBackgroundBytes: 0 } })).to.throw('maxQueuedBackgroundBytes');
    expect(() => new WsTransport({ limits: { maxCalls: 0 } })).to.throw('limits.maxCalls');
    expect(() => new WsTransport({ timings: { keepAlive: { timeout: -1 } } })).to.throw('timings.keepAlive.timeout');
    expect(() => new WsTransport({ timings: { closeTimeout: 2 ** 31 } })).to.throw('timings.closeTimeout');
    expect(() => new WsClientTransport({ limits: { maxQueuedBytes: NaN } })).to.throw('limits.maxQueuedBytes');
  });
});
