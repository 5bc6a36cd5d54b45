import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, it } from 'mocha';
import { type CheckpointSessions, LockApp } from '../../src/index.js';
import { decodeCommand, encodeCommand, encodeResult } from '../../src/machine/index.js';
import { sessionId, storedBytes, World } from './support/world.js';

const GOLDEN = new URL('../../../test/machine/fixtures/v2.json', import.meta.url);
const MUTEX = { kind: 'mutex' } as const;

/** A checkpoint command for the sessions 1 and 2, which the first two commands open. */
const COMMAND: CheckpointSessions = {
  type: 'checkpointSessions',
  term: 1,
  clock: 300,
  sessions: [1, 2].map((n) => ({ session: sessionId(n), epoch: n, deadline: n * 1_000 })),
  cleared: [sessionId(3)],
};

function opened(): World {
  const world = new World();
  world.open(1);
  world.open(2);
  return world;
}

function checkpointed(): World {
  const world = opened();
  world.run(COMMAND);
  return world;
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const stateOf = ({ app }: World): Buffer => Buffer.concat([...(app.snapshot().read() as Iterable<Uint8Array>)]);
const deadlines = ({ store }: LockApp): number[] => [...store.trees.checkpoints.values()];

describe('checkpoints of sessions in the state', () => {
  it('require integer values', () => {
    expect(() => new LockApp().validate(encodeCommand(COMMAND))).not.to.throw();
    for (const change of [
      { clock: -1 },
      { term: 0 },
      { sessions: [{ session: sessionId(1), epoch: 1, deadline: 0.5 }] },
      { cleared: Array.from({ length: 1_025 }, (_, n) => sessionId(n)) },
    ])
      expect(() => encodeCommand({ ...COMMAND, ...change })).to.throw(InvalidArgumentError);
  });

  it('count only in the term in which they were made', () => {
    const world = opened();
    world.term = 2;
    world.run(COMMAND);
    expect(deadlines(world.app)).to.deep.equal([]);
  });

  it('count only if the session has sent no command since', () => {
    const world = opened();
    world.acquire(1, 1, 'a', MUTEX);
    world.run(COMMAND);
    expect(deadlines(world.app)).to.deep.equal([2_000]);
  });

  it('end with a command of the session, with the session, or if the leader clears them', () => {
    for (const end of [
      (world: World) => world.open(1),
      (world: World) => world.acquire(1, 1, 'a', MUTEX),
      (world: World) => world.release(1, 1),
      (world: World) => world.close(1),
      (world: World) => world.expire([1]),
      (world: World) => world.run({ ...COMMAND, sessions: [], cleared: [sessionId(1)] }),
    ]) {
      const world = checkpointed();
      const view = world.app.store.clone();
      end(world);
      expect(deadlines(world.app), String(end)).to.deep.equal([2_000]);
      expect([view.trees.checkpoints.size, view.clock]).to.deep.equal([2, 300]);
    }
  });

  it('leave a version 1 state once cleared', () => {
    const world = checkpointed();
    world.run({ ...COMMAND, sessions: [], cleared: [1, 2].map(sessionId) });
    expect([stateOf(world)[0], hex(stateOf(world))]).to.deep.equal([1, hex(stateOf(opened()))]);
  });

  it('have the bytes of version 2', async () => {
    const [command, result] = [hex(encodeCommand(COMMAND)), hex(encodeResult({ type: 'checkpointed' }))];
    const encoded = { command, result, state: hex(stateOf(checkpointed())) };
    if (process.env.WRITE_GOLDEN !== undefined) writeFileSync(GOLDEN, `${JSON.stringify(encoded, undefined, 2)}\n`);
    expect(encoded).to.deep.equal(JSON.parse(readFileSync(GOLDEN, 'utf8')));
    expect(decodeCommand(Buffer.from(command, 'hex'))).to.deep.equal(COMMAND);
    const app = new LockApp();
    await app.install(storedBytes(Buffer.from(encoded.state, 'hex'), 3, 7));
    expect([app.store.clock, deadlines(app)]).to.deep.equal([300, [1_000, 2_000]]);
    expect(app.digest()).to.equal(checkpointed().app.digest());
  });

  it('are refused if they are damaged, or have no session', async () => {
    const bytes = stateOf(checkpointed());
    const world = checkpointed();
    world.app.store.setCheckpoint(sessionId(3), 1);
    const damaged = Array.from(bytes, (byte, at) => Uint8Array.from(bytes).with(at, byte ^ 3));
    for (const one of [stateOf(world), ...damaged])
      expect(await new LockApp().install(storedBytes(one, 3)).catch((error: unknown) => error)).instanceOf(RaftError);
  });
});
