import { encodeMessage, proto } from '@lolraft/lock-client';
import { MAX_KEPT_SESSIONS, SESSION_BYTES } from '@lolraft/lock-client/internal';
import { InvalidArgumentError, type MethodContext, type UnaryMethod } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { LockMethods } from '../../src/service/methods.js';
import { mountedService } from '../../src/service/mount.js';
import { DEFAULT_LOCK_SERVICE_OPTIONS } from '../../src/service/options.js';
import type { Watches } from '../../src/service/watching/watches.js';

describe('a request to the lock service', () => {
  const handled: number[] = [];
  const methods = {
    keepAlive: async ({ sessions }: proto.KeepAliveRequest) => {
      handled.push(sessions.length);
      return { sessions: [] };
    },
  } as unknown as LockMethods;
  const watches = {} as unknown as Watches;
  const service = mountedService(methods, watches, {} as never, DEFAULT_LOCK_SERVICE_OPTIONS);
  const keep = async (sessions: number): Promise<unknown> => {
    const id = new Uint8Array(SESSION_BYTES);
    const bytes = encodeMessage(proto.KeepAliveRequest, { sessions: Array<Uint8Array>(sessions).fill(id) });
    const method = service.methods['KeepAlive'] as UnaryMethod;
    return method.handle(bytes, {} as MethodContext).catch((error: unknown) => error);
  };

  it('is rejected before decoding if it is too long', async () => {
    expect(await keep(MAX_KEPT_SESSIONS)).to.be.instanceOf(Uint8Array);
    expect(await keep(1_900_000))
      .to.be.instanceOf(InvalidArgumentError)
      .and.property('message')
      .includes('at most 1024 sessions');
    expect(handled).to.deep.equal([MAX_KEPT_SESSIONS]);
  });
});
