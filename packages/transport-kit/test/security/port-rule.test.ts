import { expect } from 'chai';
import { describe, it } from 'mocha';
import { isLoopback } from '../../src/security/loopback.js';
import { callerProblem, checkPorts, type DataPort, hostOf, InsecurePortError, portAccess } from '../../src/internal.js';

describe('isLoopback', () => {
  it('accepts every spelling of a loopback address', () => {
    const hosts = ['127.0.0.1', '127.255.0.9', 'localhost', 'LocalHost', '::1', '[::1]', '0:0:0:0:0:0:0:1', '::0001'];
    const more = ['::1%lo', '::ffff:127.0.0.1', '::FFFF:7F00:1', '0:0:0:0:0:ffff:127.9.9.9'];
    expect([...hosts, ...more].filter((host) => !isLoopback(host))).to.deep.equal([]);
  });

  it('accepts nothing else', () => {
    const names = ['', 'n1', 'localhost.example', '127.0.0.1.example', '127.example', '[localhost]'];
    const addresses = ['0.0.0.0', '::', '192.0.2.127', '1::1', '::11', '::ffff:192.0.2.1', '::ffff:7f:1', '::7f00:1'];
    expect([...names, ...addresses].filter(isLoopback)).to.deep.equal([]);
  });

  it('applies to the host of an address of any scheme', () => {
    const local = ['ws://127.0.0.1:1', 'wss://localhost', 'grpc://[::1]:1', 'grpc://LOCALHOST:1'];
    const others = ['ws://n1:1', 'ws://127.0.0.1@n1:1', 'grpc://n1:1/127.0.0.1', 'no address'];
    expect([...local, ...others].filter((address) => isLoopback(hostOf(address)))).to.deep.equal(local);
  });
});

describe('the rule for ports', () => {
  const open: DataPort = {
    name: 'the port',
    hosts: ['0.0.0.0'],
    tls: undefined,
    hasPolicy: false,
    acceptsPeers: true,
    insecure: false,
    optionNames: { tls: 'TLS-FLAG', authority: 'CA-FLAG', policy: 'POLICY-FLAG', insecure: 'INSECURE-FLAG' },
  };
  const tls = { ca: 'ca.pem' };
  const typeOf = (changes: Partial<DataPort>): string => portAccess({ ...open, ...changes }).type;

  it('1: asks nothing on loopback, or with insecure', () => {
    for (const changes of [{ hosts: ['127.0.0.1', '::1'] }, { insecure: true }])
      for (const each of [undefined, tls, { require: 'nobody' } as const])
        expect(typeOf({ ...changes, tls: each })).to.equal('allowed');
  });

  it('1: checks both the host that listens and the advertised one', () => {
    expect(typeOf({ hosts: ['127.0.0.1', 'n1.example'] })).to.equal('refused');
    expect(typeOf({ hosts: ['::', 'localhost'] })).to.equal('refused');
  });

  it('2: demands TLS, also with a policy', () => {
    for (const hasPolicy of [false, true])
      for (const acceptsPeers of [false, true]) expect(typeOf({ hasPolicy, acceptsPeers })).to.equal('refused');
  });

  it('3: demands that peers are checked, if the port has any', () => {
    const trusting = { tls: { ...tls, require: 'nobody' }, hasPolicy: true } as const;
    expect(typeOf(trusting)).to.equal('refused');
    expect(typeOf({ ...trusting, acceptsPeers: false })).to.equal('allowed');
  });

  it('4: leaves the callers to a policy', () => {
    for (const each of [tls, {}]) expect(typeOf({ tls: each, hasPolicy: true })).to.equal('allowed');
  });

  it('5: without a policy, demands certificates of an authority of its own', () => {
    expect(typeOf({ tls })).to.equal('needsCertificate');
    expect(typeOf({ tls: {} })).to.equal('refused');
    expect(typeOf({ tls: { require: 'everybody' } })).to.equal('refused');
  });

  it('tells the caller of a proxy that its certificate does not arrive', () => {
    const local = { ...open, hosts: ['127.0.0.1'], tls };
    expect(callerProblem(local, 'a proxy has set via', false)).to.match(
      /has set via.*needs a certificate.*POLICY-FLAG/,
    );
    expect(callerProblem(local, 'a proxy has set via', true)).to.equal(undefined);
  });

  it('names the refused port and the ways out', () => {
    expect(() => checkPorts([{ ...open, name: 'another', tls }, open]))
      .to.throw(InsecurePortError, /^the port .*0\.0\.0\.0.*TLS-FLAG.*POLICY-FLAG.*CA-FLAG.*loopback.*INSECURE-FLAG/)
      .with.property('code', 'INVALID_ARGUMENT');
  });
});

describe('the refusal of a port without TLS', () => {
  it('names the secure schemes only if nodes connect to that port', () => {
    const optionNames = { tls: 'tls', authority: 'ca', policy: 'access', insecure: 'insecure' };
    const port = { name: 'the port', hosts: ['n1'], tls: undefined, insecure: false, optionNames };
    for (const hasPolicy of [true, false]) {
      expect(() => checkPorts([{ ...port, hasPolicy, acceptsPeers: true }])).to.throw('wss: or grpcs:');
      expect(() => checkPorts([{ ...port, hasPolicy, acceptsPeers: false }])).to.throw(/^(?!.*wss:)/);
    }
  });
});
