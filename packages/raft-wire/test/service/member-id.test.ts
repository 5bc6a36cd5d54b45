import { type NodeId, nodeId, NotLeaderError, type ServiceResponse } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { decodeServerFrame, encodeServerFrame, type ServerMessage, toWireError } from '../../src/index.js';
import { decodeError, encodeError } from '../../src/error/error-codec.js';
import { decodeMethodResponse, encodeMethodResponse } from '../../src/grpc/method-codec.js';
import { status } from '../support/arbitraries.js';

const id = 'later.17' as NodeId;
const [any] = fc.sample(status, { numRuns: 1, seed: 1 });
if (any === undefined) throw new Error('no status was drawn');

const RESPONSES: readonly Exclude<ServiceResponse, { type: 'invoke' }>[] = [
  { type: 'transferLeadership', leader: id, term: 3 },
  {
    type: 'status',
    status: {
      ...any,
      id,
      leader: id,
      peers: [{ id, address: 'a', role: 'voter', connected: true, versions: undefined, replication: undefined }],
      membership: {
        ...{ index: 1, committed: true, joint: false },
        members: [{ id, address: 'a', role: 'voter', store: undefined, priority: 0 }],
        catchingUp: [{ id, matchIndex: 1, target: 2, round: 1 }],
      },
    },
  },
];

/** Older clients check each id with `nodeId`. */
function expectNodeIds(bytes: Uint8Array): void {
  const text = Buffer.from(bytes).toString('latin1');
  expect(text).to.include(nodeId('later_-_17')).and.not.include(id);
}

describe('the id of a later replica', () => {
  for (const response of RESPONSES)
    it(`is a valid id of a node in the response to ${response.type}, over both transports`, () => {
      const message: ServerMessage = { type: 'reply', id: 1, response };
      const frame = encodeServerFrame([message]);
      expectNodeIds(frame);
      expect(decodeServerFrame(frame)).to.deep.equal([message]);
      const body = encodeMethodResponse(response);
      expectNodeIds(body);
      expect(decodeMethodResponse(response.type, body)).to.deep.equal(response);
    });

  it('has the same form in a leader hint', () => {
    const error = { ...toWireError(new NotLeaderError({ id, address: 'a' })), message: '' };
    expectNodeIds(encodeError(error));
    expect(decodeError(encodeError(error))).to.deep.equal(error);
  });
});
