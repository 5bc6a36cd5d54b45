import { expect } from 'chai';
import { describe, it } from 'mocha';
import { mayHaveEffect, type ServiceRequest, type StreamRequest } from '../../src/model/service.js';

/** The outcome of a request that was sent but got no response. */
const IN_DOUBT: Readonly<Record<(ServiceRequest | StreamRequest)['type'], 'nothing' | 'unknown'>> = {
  query: 'nothing',
  status: 'nothing',
  watchStatus: 'nothing',
  readSnapshot: 'nothing',
  write: 'unknown',
  session: 'unknown',
  takeSnapshot: 'unknown',
  changeMembership: 'unknown',
  transferLeadership: 'unknown',
  tune: 'unknown',
  raiseClusterVersion: 'unknown',
  // Only the app knows what its methods do.
  invoke: 'unknown',
  invokeStream: 'unknown',
};

describe('requests of the service', () => {
  for (const [type, doubt] of Object.entries(IN_DOUBT)) {
    it(`${type}: the effect if no response arrives: ${doubt}`, () => {
      expect(mayHaveEffect({ type: type as keyof typeof IN_DOUBT })).to.equal(doubt === 'unknown');
    });
  }
});
