import { Metadata, status } from '@grpc/grpc-js';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { StreamRefused } from '../src/dial/stream-opening.js';

describe('the message of a refused stream', () => {
  it('has a resolution note only if there is one', () => {
    const messageOf = (details: string): string =>
      new StreamRefused({ code: status.UNAVAILABLE, details, metadata: new Metadata() }, undefined).message;
    expect(messageOf('ECONNREFUSED. Resolution note: ')).to.equal('ECONNREFUSED');
    expect(messageOf('ECONNREFUSED. Resolution note: stale')).to.contain('note: stale');
  });
});
