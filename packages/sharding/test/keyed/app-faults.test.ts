import { RaftHost, AppError, AppFailedError, InvalidArgumentError, jsonCodec } from '@lolraft/raft-core';
import { MemoryNetwork } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardRuntime, type KeyedApp, keyedApp, KeyedClient, partedApp, ShardHost } from '../../src/index.js';
import { ALL_KEYS } from '../../src/keys/key-range.js';
import { keyedCodec } from '../../src/legacy/keyed/keyed-app.js';
import { MapService } from '../support/service.js';

type Value = Record<string, unknown>;
type Step = (value: Value) => unknown;

const codec = keyedCodec<unknown, unknown, unknown>();
const textOf = (pieces: unknown): string => Buffer.concat([...(pieces as Iterable<Uint8Array>)]).toString();

/** A keyed app with one key, whose commands are functions from the old value to the new one. */
function replica(strict = false) {
  const steps: Step[] = [];
  const lines: string[] = [];
  const app = keyedApp<number, unknown, string>(
    { strict, keyOf: () => 'k', apply: (value, at) => ({ value: steps[at]?.(value as Value), answer: 'done' }) },
    { log: (line) => lines.push(line) },
  );
  const write = (step: Step): unknown => {
    const index = steps.push(step);
    const [response] = app.apply([
      { index, term: 1, time: 0, payload: codec.command.encode(index - 1) },
    ]) as Uint8Array[];
    return codec.response.decode(response!);
  };
  const read = (): unknown =>
    codec.answer.decode(app.query(codec.query.encode({ range: ALL_KEYS, limit: 1 })) as Uint8Array)[0]?.[1];
  return { app, lines, write, read };
}

const changeAndThrow =
  (error: Error): Step =>
  (value) => {
    (value['list'] as unknown[]).unshift(0);
    delete value['first'];
    value['added'] = true;
    throw error;
  };
const initial = (): Value => ({ first: 1, list: [1, { deep: 2 }] });

describe('a throw in apply of a sharded app', () => {
  it('goes to the writer, and the shard goes on, also after a restart', async () => {
    const stock: KeyedApp<{ item: string; add: number }, number, number> = {
      keyOf: ({ item }) => item,
      apply: (pieces = 0, { add }) => {
        if (pieces + add < 0) throw new Error('sold out');
        return { value: pieces + add, answer: pieces + add };
      },
    };
    const lines: string[] = [];
    const options = { app: () => keyedApp(stock, { log: (line) => lines.push(line) }) };
    await using service = await new MapService(['h1']).start(['h1'], options);
    await using client = new KeyedClient(stock, service.connection('h1'));
    const error = await client.write({ item: 'figs', add: -1 }).catch((thrown: unknown) => thrown);
    expect(error)
      .to.be.instanceOf(AppError)
      .and.include({ appCode: 'APPLY_FAILED', message: 'sold out', outcome: 'not_applied' });
    expect(lines.join()).to.include('sold out');
    expect(await client.write({ item: 'figs', add: 1 })).to.equal(1);
    await service.stop('h1');
    await service.start(['h1'], options);
    expect(await client.write({ item: 'figs', add: 1 })).to.equal(2);
  });

  it('leaves the value as it was, also for a snapshot that is under way', () => {
    const { app, write, read } = replica();
    write(initial);
    const view = app.snapshot!();
    expect(() => write(changeAndThrow(new Error('no')))).to.throw(AppError, 'no');
    expect(read()).to.deep.equal(initial());
    expect(textOf(view.read())).to.equal(`${JSON.stringify(['k', initial()])}\n`);
  });

  it('keeps a change before an AppError, as released builds do, and warns', () => {
    const { lines, write, read } = replica();
    write(initial);
    expect(() => write(changeAndThrow(new AppError('NO', 'no')))).to.throw(AppError, 'no');
    expect(read()).to.have.property('added', true);
    expect(lines.join()).to.include('The change stays');
  });

  it('undoes a change before an AppError if the app is strict', () => {
    const { write, read } = replica(true);
    write(initial);
    expect(() => write(changeAndThrow(new AppError('NO', 'no')))).to.throw(AppError, 'no');
    expect(read()).to.deep.equal(initial());
  });

  it("keeps the engine's error message out of the response, and does not flood the log", () => {
    const { lines, write } = replica();
    for (let i = 0; i < 20; i++)
      expect(() => write((value) => value['missing'])).to.throw(AppError, /^TypeError in apply: see/);
    expect(lines).to.have.length(2);
    expect(lines[1]).to.include('10 times').and.include('missing');
  });

  it('stops the replica that is out of stack', () => {
    const endless: Step = (value) => [endless(value)];
    expect(() => replica().write(endless)).to.throw(AppFailedError);
  });

  it('warns that the changes of a partedApp stay', () => {
    const lines: string[] = [];
    const comparison = { format: 'own' };
    const app = partedApp(
      {
        apply: () => {
          throw new Error('sold out');
        },
        ...{ query: () => 0, install: () => undefined, keysOfCommand: () => 'k', keysOfQuery: () => 'k' },
        ...{ exportKeys: () => ({ bytes: new Uint8Array() }), importKeys: () => undefined, comparison },
      },
      jsonCodec<number, unknown>(),
      { log: (line) => lines.push(line) },
    );
    const [response] = app.apply([{ index: 7, term: 1, time: 0, payload: codec.command.encode(1) }]) as Uint8Array[];
    expect(() => codec.response.decode(response!))
      .to.throw(AppError, 'sold out')
      .with.property('outcome', 'unknown');
    expect(lines.join()).to.include('index 7').and.include('before the throw stay');
    expect(app.comparison).to.equal(comparison);
  });
});

describe('a value that does not survive a JSON round trip', () => {
  const cycle: Value = {};
  cycle['self'] = cycle;
  const values: Readonly<Record<string, unknown>> = {
    'a Set in "tags"': { tags: new Set([1]) },
    'a Date': [new Date(0)],
    'NaN in "sum"': { a: { sum: NaN } },
    'a bigint': 1n,
    'undefined in an array': [undefined],
    'a cycle': cycle,
  };

  for (const [problem, value] of Object.entries(values)) {
    it(`is refused by a strict app: ${problem}`, () => {
      const { write, read } = replica(true);
      write(initial);
      expect(() => write(() => value)).to.throw(AppError, problem);
      expect(read()).to.deep.equal(initial());
    });

    it(`is otherwise applied as by released builds, with a warning: ${problem}`, () => {
      const { lines, write } = replica();
      expect(write(() => value)).to.equal('done');
      expect(lines.join()).to.include(problem).and.include('index 1');
    });
  }

  it('is not sent in a command of a strict app', async () => {
    const app: KeyedApp<Value, number, number> = {
      ...{ strict: true, keyOf: () => 'k' },
      apply: () => ({ value: 1, answer: 1 }),
    };
    await using client = new KeyedClient(app, { transport: new MemoryNetwork().client(), endpoints: ['mem:h1'] });
    const error = await client.write({ at: new Date(0) }).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(InvalidArgumentError);
    expect(String(error)).to.include('a Date in "at"');
  });
});

describe('a key that is a number', () => {
  const numbered: KeyedApp<unknown, number, number> = {
    keyOf: (id) => id as string,
    apply: () => ({ value: 1, answer: 1 }),
  };
  const payload = codec.command.encode(42);

  it('is refused by the client', async () => {
    await using client = new KeyedClient(numbered, { transport: new MemoryNetwork().client(), endpoints: ['mem:h1'] });
    for (const call of [() => client.write(42), () => client.get(42 as unknown as string)]) {
      const error = await call().catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(InvalidArgumentError);
      expect(String(error)).to.include('a key must be a string, not a number');
    }
  });

  it('is refused before it is appended', () => {
    expect(() => keyedApp(numbered).validate?.(payload, { clusterVersion: 1 })).to.throw(InvalidArgumentError);
  });

  it('stops no shard if it is in the log already', () => {
    const app = keyedApp(numbered);
    expect(app.keysOfCommand(payload)).to.deep.equal([]);
    const [response] = app.apply([{ index: 1, term: 1, time: 0, payload }]) as Uint8Array[];
    expect(() => codec.response.decode(response!)).to.throw(AppError, 'a key must be a string');
  });
});

describe('the comparison of a keyed app', () => {
  const stateOf = (value: unknown): string => {
    const { app, write } = replica();
    write(() => value);
    const view = app.comparison!.state!();
    write(() => 'later');
    return textOf(view.read());
  };

  it('depends on the values, and not on the order of their fields', () => {
    expect(stateOf({ a: 1, b: [{ c: 2, d: 3 }] })).to.equal(stateOf({ b: [{ d: 3, c: 2 }], a: 1, e: undefined }));
    expect(stateOf({ a: 1 })).to.not.equal(stateOf({ a: 2 }));
    expect(replica().app.comparison?.repair).to.not.equal(true);
  });
});

describe('a host without a snapshot store', () => {
  it('warns', async () => {
    const network = new MemoryNetwork();
    const lines: string[] = [];
    await using _host = await ShardHost.start({
      ...{ id: 'h1', initial: 'new', cluster: { name: 'bare', token: '' }, members: [{ id: 'h1', address: 'mem:h1' }] },
      ...{ transport: network.transport('mem:h1'), clients: network.client(), storage: new MemoryStorage() },
      app: () => replica().app,
      log: (line) => lines.push(line),
    });
    expect(lines.join()).to.include('h1 has no snapshot store');
  });

  it('warns if it is built on ShardRuntime alone', async () => {
    const network = new MemoryNetwork();
    const lines: string[] = [];
    const first = { initial: 'new', members: [{ id: 'h1', address: 'mem:h1' }] } as const;
    const runtime = new ShardRuntime({ ...first, app: () => replica().app, log: (line) => lines.push(line) });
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
