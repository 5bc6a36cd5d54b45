import {
  type ClientConnection,
  ClosedError,
  DeadlineExceededError,
  groupId,
  type RaftError,
  type ReadLevel,
  type ReadOptions,
  type ServiceRequest,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { OwnWrites, type Replica } from '../../src/api/http/own-writes.js';

const [HERE, ELSEWHERE] = [groupId('here'), groupId('elsewhere')];
const NOTHING = new Uint8Array(0);

/** Has applied 5 entries. Its reads wait until the test ends them. */
class SlowReplica implements Replica {
  readonly levels: ReadOptions['level'][] = [];
  readonly #reads: ((error?: RaftError) => void)[] = [];
  readonly writes: OwnWrites = new OwnWrites((group) => (group === HERE ? this : undefined), NOTHING);
  failure: RaftError | undefined;

  read(_: Uint8Array, options?: ReadOptions): ReturnType<Replica['read']> {
    this.levels.push(options?.level);
    return new Promise((resolve, reject) =>
      this.#reads.push((error) => (error === undefined ? resolve({ index: 6, value: NOTHING }) : reject(error))),
    );
  }

  status(): { appliedIndex: number } {
    return { appliedIndex: 5 };
  }

  readonly endRead = (error?: RaftError): void => this.#reads.shift()?.(error);
}

describe('the writes that a node with shards acknowledges', () => {
  it('wait for its own replica, if that is behind', async () => {
    const { writes, levels, endRead } = new SlowReplica();
    await writes.applied(HERE, 5, undefined);
    await writes.applied(ELSEWHERE, 9, undefined);
    const applied = writes.applied(HERE, 6, undefined);
    expect(await Promise.race([applied, nextTurn('waits')])).to.equal('waits');
    expect(levels).to.deep.equal([{ type: 'local', minIndex: 6 }]);
    endRead();
    await applied;
  });

  it('have an unknown outcome if the replica stays behind, and succeed if it has stopped', async () => {
    const replica = new SlowReplica();
    const applied = replica.writes.applied(HERE, 6, undefined).catch((error: unknown) => error);
    replica.endRead(new DeadlineExceededError('not_applied', 'too late'));
    expect(await applied).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
    const next = replica.writes.applied(HERE, 6, undefined);
    replica.failure = new ClosedError('the group');
    replica.endRead(replica.failure);
    await next;
  });

  it('are in its local reads at any replica', async () => {
    const { writes } = new SlowReplica();
    const levels: ReadLevel[] = [];
    const call = (request: ServiceRequest): void => {
      if (request.type === 'query') levels.push(request.level);
    };
    const inner = { call, callThen: call, received: 0 };
    const connection = await writes
      .transport({ connect: async () => inner as unknown as ClientConnection })
      .connect('');
    await writes.applied(ELSEWHERE, 9, undefined);
    await writes.applied(ELSEWHERE, 8, undefined);
    const query = { type: 'query', level: { type: 'local', minIndex: 0 }, payload: NOTHING } as const;
    await connection.call({ ...query, group: HERE });
    connection.callThen?.({ ...query, group: ELSEWHERE }, {}, { resolve: () => undefined, reject: () => undefined });
    await connection.call({ ...query, group: HERE, level: { type: 'lease' } });
    expect(levels).to.deep.equal([{ type: 'local', minIndex: 5 }, { type: 'local', minIndex: 9 }, { type: 'lease' }]);
    inner.received = 3;
    expect(connection.received).to.equal(3);
  });
});
