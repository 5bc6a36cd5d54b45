import { decodeTtls, encodeNamedLeases } from '@lolraft/kvs-client/internal';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LEASE_RELAY_SERVICE } from '../../../src/api/etcd/leases/relay-service.js';
import { Fleet } from '../../process/support/fleet.js';

describe('the relay of renewals', () => {
  it("is also served by a voter without etcd's port", async () => {
    await using fleet = await Fleet.bootstrap(['n1']);
    await fleet.clear('n1');
    const connection = await fleet.transport.connect(fleet.node('n1').address);
    try {
      const payload = encodeNamedLeases({ group: DEFAULT_GROUP, leases: [7] });
      const request = { type: 'invoke', service: LEASE_RELAY_SERVICE, method: 'KeepAlive', payload } as const;
      const response = await connection.call(request, { forwarded: true, timeout: 60_000 });
      expect(response.type === 'invoke' && decodeTtls(response.value)).to.deep.equal([0]);
    } finally {
      await connection.close();
    }
  });
});
