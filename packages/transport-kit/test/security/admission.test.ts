import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { Admission } from '../../src/index.js';
import { addressOf } from '../../src/server/admission.js';
import { RefusalLog } from '../../src/security/refusal-log.js';

let port = 1;
function socket(remoteAddress: string): Socket & { end(): void } {
  const emitter = Object.assign(new EventEmitter(), {
    remoteAddress,
    remotePort: port++,
    localPort: 1,
    destroyed: false,
    end() {
      emitter.destroyed = true;
      Object.assign(emitter, { remoteAddress: undefined });
      emitter.emit('close');
    },
    destroy: () => emitter.end(),
  });
  return emitter as unknown as Socket & { end(): void };
}

const LIMITS = {
  maxConnections: 3,
  maxConnectionsPerAddress: 2,
  maxPeerConnections: 1,
  maxPendingConnections: 4,
  handshakeTimeout: 100,
};

describe('admission', () => {
  it('evicts the oldest pending connection of the address that has the most', () => {
    const admission = new Admission(LIMITS);
    const flood = [socket('10.0.0.1'), socket('10.0.0.1'), socket('10.0.0.1')];
    const honest = socket('10.0.0.2');
    for (const each of [flood[0], honest, flood[1], flood[2]]) expect(admission.arrive(each!, 0)).to.equal(undefined);
    expect(admission.arrive(socket('10.0.0.3'), 0)).to.equal(flood[0]);
    expect(admission.arrive(socket('10.0.0.4'), 0)).to.equal(flood[1]);
    // All addresses are tied now, so the earliest one is evicted.
    const left = admission.arrive(socket('10.0.0.1'), 0);
    expect([honest, flood[2]]).to.include(left);
  });

  it('limits clients in total and by address, and reserves capacity for peers', () => {
    const admission = new Admission(LIMITS);
    const come = (address: string, as: 'client' | 'peer'): [Socket & { end(): void }, string | undefined] => {
      const each = socket(address);
      admission.arrive(each, 0);
      return [each, admission.admit(each, as)];
    };
    const [first, problem] = come('10.0.0.1', 'client');
    expect(problem).to.equal(undefined);
    expect(admission.admit(first, 'client')).to.equal(undefined);
    expect(come('10.0.0.1', 'client')[1]).to.equal(undefined);
    expect(come('10.0.0.1', 'client')[1]).to.equal('too many connections from one address');
    expect(come('10.0.0.2', 'client')[1]).to.equal(undefined);
    expect(come('10.0.0.3', 'client')[1]).to.equal('too many connections');
    const [peer, peerProblem] = come('10.0.0.1', 'peer');
    expect(peerProblem).to.equal(undefined);
    expect(come('10.0.0.4', 'peer')[1]).to.equal('too many peer connections');
    peer.end();
    expect(come('10.0.0.4', 'peer')[1]).to.equal(undefined);
    first.end();
    expect(come('10.0.0.1', 'client')[1]).to.equal(undefined);
    expect(come('10.0.0.5', 'client')[1]).to.equal('too many connections');
  });

  it('expires late handshakes, but no admitted connection', () => {
    const admission = new Admission(LIMITS);
    const [late, admitted, fresh] = [socket('10.0.0.1'), socket('10.0.0.1'), socket('10.0.0.1')];
    admission.arrive(late, 0);
    admission.arrive(admitted, 0);
    admission.admit(admitted, 'client');
    admission.arrive(fresh, 50);
    const cut: Socket[] = [];
    admission.expire(99, (each) => cut.push(each));
    expect(cut).to.deep.equal([]);
    admission.expire(100, (each) => cut.push(each));
    expect(cut).to.deep.equal([late]);
    admission.destroyPending();
    expect([fresh.destroyed, admitted.destroyed]).to.deep.equal([true, false]);
    admission.destroyAll();
    expect(admitted.destroyed).to.equal(true);
  });

  it('treats an IPv6 /64 as one address', () => {
    expect(addressOf('10.0.0.1')).to.equal('10.0.0.1');
    expect(addressOf('::ffff:10.0.0.1')).to.equal('10.0.0.1');
    expect(addressOf('2001:db8:1:2:3:4:5:6')).to.equal('2001:db8:1:2');
    expect(addressOf('2001:db8:1:2::1')).to.equal('2001:db8:1:2');
    expect(addressOf('2001:db8::1')).to.equal('2001:db8:0:0');
    expect(addressOf('::1')).to.equal('0:0:0:0');
  });
});

describe('the refusal log', () => {
  it('reports a burst individually, and then only counts', () => {
    let now = 0;
    const logged: string[] = [];
    const log = new RefusalLog(
      (reason) => logged.push(reason),
      () => now,
    );
    for (let i = 0; i < 1000; i++) log.add('no', 'x');
    expect(logged).to.have.length(200);
    now += 50;
    log.add('no', 'x');
    log.add('no', 'x');
    expect(logged).to.have.length(201);
    expect(logged[200]).to.equal('no (and 800 earlier refusals that were not logged)');
    now += 1_000_000;
    for (let i = 0; i < 1000; i++) log.add('no', 'x');
    expect(logged).to.have.length(401);
  });
});
