import { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { GrpcStatus } from '../../src/api/grpc/status.js';
import { asEtcdError } from '../../src/api/etcd/failures.js';

describe("a failure that stops one node, in etcd's API", () => {
  const CODES = ['STORAGE_FAILED', 'STORE_REFUSED', 'CORRUPTION', 'DATA_LOSS', 'REMOVED', 'APP_FAILED'] as const;

  it('sends the client to another node, and shows no path of the server', () => {
    for (const code of CODES)
      expect(asEtcdError(new RaftError(code, '/var/lib/kvs has failed')), code).to.include({
        code: GrpcStatus.UNAVAILABLE,
        message: 'etcdserver: server stopped',
      });
  });
});
