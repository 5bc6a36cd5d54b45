import { AppError, AppFailedError, InvalidArgumentError, jsonCodec, RaftHost } from '@lolraft/raft-core';
import { MemoryNetwork } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { partedApp, ShardClient, ShardHost, ShardRuntime } from '../../src/index.js';
import { mapApp } from '../support/map-app.js';

const codec = jsonCodec<unknown, unknown>();
const comparison = { format: 'own' };

/** An app whose commands are their own keys. */
function replica(apply: () => unknown) {
  const lines: string[] = [];
  const app = partedApp(
    {
      apply,
      query: () => 0,
      install: () => undefined,
      keysOfCommand: (key) => key as string,
      keysOfQuery: () => 'k',
      exportKeys: () => ({ bytes: new Uint8Array() }),
      importKeys: () => undefined,
      comparison,
    },
    codec,
    { log: (line) => lines.push(line) },
  );
  const write = (key: unknown = 'k'): unknown => {
    const [response] = app.apply([{ index: 7, term: 1, time: 0, payload: codec.command.encode(key) }]) as Uint8Array[];
    return codec.response.decode(response!);
  };
  return { app, lines, write };
}

const throwing = (error: Error) =>
  replica(() => {
    throw error;
  });

describe('a throw in apply of a partedApp', () => {
  it('goes to the writer, with a warning that the changes stay', () => {
    const { app, lines, write } = throwing(new Error('sold out'));
    expect(write).to.throw(AppError, 'sold out').that.includes({ appCode: 'APPLY_FAILED', outcome: 'unknown' });
    expect(lines.join()).to.include('index 7').and.include('before the throw stay');
    expect(app.comparison).to.equal(comparison);
  });

  it("keeps the engine's error message out of the response, and does not flood the log", () => {
    const { lines, write } = throwing(new TypeError('missing'));
    for (let i = 0; i < 20; i++) expect(write).to.throw(AppError, /^TypeError in apply: see/);
    expect(lines).to.have.length(2);
    expect(lines[1]).to.include('10 times').and.include('missing');
  });

  it('stops the replica that is out of stack', () => {
    const endless = (): unknown => [endless()];
    expect(replica(endless).write).to.throw(AppFailedError);
  });
});

describe('a key that is a number', () => {
  const payload = codec.command.encode(42);

  it('is refused by the client', async () => {
    await using client = new ShardClient({ transport: new MemoryNetwork().client(), endpoints: ['mem:h1'] });
    for (const call of [() => client.write(42 as never, payload), () => client.read(42 as never, payload)]) {
      const error = await call().catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(InvalidArgumentError);
      expect(String(error)).to.include('a key must be a string, not a number');
    }
  });

  it('is refused before it is appended', () => {
    expect(() => replica(() => 1).app.validate?.(payload, { clusterVersion: 1 })).to.throw(InvalidArgumentError);
  });

  it('stops no shard if it is in the log already', () => {
    const { app, write } = replica(() => 1);
    expect(app.keysOfCommand(payload)).to.deep.equal([]);
    expect(() => write(42)).to.throw(AppError, 'a key must be a string');
  });
});

describe('a host without a snapshot store', () => {
  it('warns', async () => {
    const network = new MemoryNetwork();
    const lines: string[] = [];
    await using _host = await ShardHost.start({
      ...{ id: 'h1', initial: 'new', cluster: { name: 'bare', token: '' }, members: [{ id: 'h1', address: 'mem:h1' }] },
      ...{ transport: network.transport('mem:h1'), clients: network.client(), storage: new MemoryStorage() },
      app: mapApp,
      log: (line) => lines.push(line),
    });
    expect(lines.join()).to.include('h1 has no snapshot store');
  });

  it('warns if it is built on ShardRuntime alone', async () => {
    const network = new MemoryNetwork();
    const lines: string[] = [];
    const first = { initial: 'new', members: [{ id: 'h1', address: 'mem:h1' }] } as const;
    const runtime = new ShardRuntime({ ...first, app: mapApp, log: (line) => lines.push(line) });
    await using host = await RaftHost.start({
      ...{ ...first, id: 'h1', cluster: { name: 'bare', token: '' } },
      ...{ transport: network.transport('mem:h1'), storage: new MemoryStorage() },
      ...{ groups: {}, storedGroups: runtime.storedGroups, services: runtime.services },
    });
    await runtime.begin(host, { clients: network.client() });
    await runtime.close();
    expect(lines).to.have.length(1);
    expect(lines[0]).to.include('h1 has no snapshot store');
  });
});
