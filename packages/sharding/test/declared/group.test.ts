import { type DeclaredApp, defineApp, Table } from '@lolraft/app';
import { combineReports, limitStatuses, migrate, Replica, Workers } from '@lolraft/app/internal';
import { type AppHost, systemClock } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { shardApp, type ShardedAppClient } from '../../src/declared/index.js';
import { ALL_KEYS, holdsKey } from '../../src/keys/key-range.js';
import { bank1, rejection, sharded1 } from './support/bank.js';
import { Group } from './support/group.js';

describe('a group of a declared app', () => {
  let initial: Group;
  before(async () => void (initial = await Group.create(bank1)));
  const newGroup = (): Group => Group.withKeysOf(initial, bank1);

  it('exports whole keys in their order, and an import replaces exactly its range', () => {
    const key = fc.string({ unit: fc.constantFrom('\0', '\x01', 'a', 's', 't', '\uffff'), minLength: 1, maxLength: 3 });
    const writes = fc.array(fc.tuple(key, fc.constantFrom('deposit', 'note', 'promise')), { minLength: 1 });
    fc.assert(
      fc.property(writes, writes, fc.oneof(key, fc.constant('')), fc.option(key), (here, there, from, end) => {
        const range = { from, to: end ?? undefined };
        const [source, target] = [here, there].map((calls, side) => {
          const group = newGroup();
          for (const [owner, name] of calls)
            group.call(name, { owner, amount: side + 1, id: side, value: side, delay: 1 });
          return group;
        }) as [Group, Group];
        const owners = [...new Set([...here, ...there].map(([owner]) => owner))].sort();
        const dataOf = (group: Group, owner: string): unknown[] => [
          group.query('balance', owner),
          group.query('notes', owner),
          group.machine.tasks.byId.valuesArray().flatMap((task) => (task.key === owner ? task.id : [])),
        ];
        const expected = owners.map((owner) => dataOf(holdsKey(range, owner) ? source : target, owner));

        const starts: string[] = [];
        for (let at: string | undefined = from; at !== undefined; ) {
          const { bytes, next }: { bytes: Uint8Array; next?: string | undefined } = source.shard.exportKeys(
            { ...range, from: at },
            0,
          );
          target.shard.importKeys({ from: at, to: next ?? range.to }, bytes);
          if (next !== undefined) starts.push(next);
          at = next;
        }
        const moved = owners.filter((owner) => holdsKey(range, owner) && here.some(([each]) => each === owner));
        expect(starts).to.deep.equal(moved.slice(1));
        expect(owners.map((owner) => dataOf(target, owner))).to.deep.equal(expected);
      }),
      { numRuns: 60 },
    );
  });

  it('keeps the remaining time of an idempotency key in a move and a join, whatever the log times', () => {
    const MINUTE = 60_000;
    const deposit = (group: Group, owner: string, minutes: number) => {
      group.shard.replica.entries.attach({ logTime: () => minutes * MINUTE } as AppHost);
      return group.call('deposit', { owner, amount: 1 }, 'a');
    };
    const [source, target, joined] = [newGroup(), newGroup(), new Group(bank1)];
    deposit(source, 'fig', 500);
    deposit(target, 'pear', 0);
    const range = { from: '', to: 'm' };
    target.shard.importKeys(range, source.piece(range), { index: 1, time: 200 * MINUTE, exportTime: 520 * MINUTE });
    joined.shard.joinKeys(target.piece());
    const spare = 7 * 24 * 60 - 60;
    expect([239, 240].map((time) => deposit(target, 'fig', spare + time))).to.deep.equal([1, 2]);
    expect([900, spare + 939, spare + 940].map((time) => deposit(joined, 'fig', time))).to.deep.equal([1, 1, 2]);
  });

  it('keeps the idempotency keys of a shard key small enough to move, apart from its timers', () => {
    const group = newGroup();
    const owner = 'fig'.repeat(80);
    expect(() => {
      for (let i = 0; i < 1_000; i++) group.call('deposit', { owner, amount: 0 }, `key ${i}`);
    }).to.throw('use more shard keys');
    expect(group.piece().length).to.be.within(200 * 1024, 257 * 1024);
    expect(group.call('promise', { owner, delay: 1 })).to.be.a('string');
    expect(group.call('deposit', { owner: 'pear', amount: 1 }, 'key 0')).to.equal(1);
  });

  it('runs the next command on the keys of an import, and applies no changes from before it', () => {
    const [source, target] = [newGroup(), newGroup()];
    source.call('deposit', { owner: 'fig', amount: 5 });
    target.call('deposit', { owner: 'pear', amount: 1 });
    const request = target.request('deposit', { owner: 'fig', amount: 1 }, 'fig');
    const early = target.evaluate(target.shard.app.prepareEntry!(request));
    target.importFrom(source, { from: '', to: 'm' });
    expect(() => target.apply(early)).to.throw('had no effect');
    expect(target.call('deposit', { owner: 'fig', amount: 1 })).to.equal(6);
  });

  it('deletes a fired timer and an expired result by their shard key', () => {
    const group = newGroup();
    const id = group.call('promise', { owner: 'fig', delay: 1 }, 'once') as string;
    const fire = () => group.operate({ type: 'fire', id, key: 'fig', name: 'deposit', version: 1 });
    fire();
    fire();
    expect(group.query('balance', 'fig')).to.equal(1);
    for (const logTime of [0, 8 * 24 * 3_600_000]) {
      group.shard.replica.entries.attach({ logTime: () => logTime } as AppHost);
      group.call('deposit', { owner: 'pear', amount: 1 });
    }
    expect(group.machine.tasks.byId.size).to.equal(0);
  });

  it('keeps an idempotency key for each shard key, also after a move to a build that keeps inputs', () => {
    const source = newGroup();
    const deposit = (group: Group, owner: string) => group.call('deposit', { owner, amount: owner.length }, 'a');
    expect([deposit(source, 'fig'), deposit(source, 'pear')]).to.deep.equal([3, 4]);
    const target = Group.withKeysOf(source, defineApp({ ...bank1, privateInputs: false }));
    expect([deposit(target, 'fig'), deposit(target, 'pear')]).to.deep.equal([3, 4]);
  });

  it('writes pieces in a format that 0.4.0 refuses, and takes them only at cluster version 11', () => {
    const [source, target] = [newGroup(), newGroup()];
    let clusterVersion = 10;
    target.lead({
      logStatus: () => ({ clusterVersion, commitIndex: 0, snapshotIndex: 0 }),
      raiseClusterVersion: async (version) => (clusterVersion = version),
    });
    expect(source.piece()[2]).to.equal(5);
    expect(() => target.shard.checkImport(source.piece())).to.throw('has cluster version 11');
    expect(() => target.shard.checkImport(source.piece())).not.to.throw();
  });

  it('refuses to grow once the groups of its host have reached the memory limit together', async () => {
    const options = { workers: new Workers<DeclaredApp>(bank1), heapBytes: 16 * 2 ** 20 };
    const [full, other] = [await Group.create(bank1, options), await Group.create(bank1, options)];
    const stop = new AbortController();
    full.lead({ signal: stop.signal });
    other.lead();
    const note = (group: Group, owner: string, length = 0) =>
      group.call('note', { owner, id: 0, value: 'x'.repeat(length) });
    note(other, 'fig', 1_000);
    for (const owner of ['kiwi', 'lime']) note(full, owner, 600_000);
    expect(() => note(other, 'pear', 1_000))
      .to.throw('memory limit of 1.0 MiB')
      .with.property('appCode', 'MEMORY_FULL');
    note(other, 'fig');
    stop.abort();
    note(other, 'pear', 1_000);
  });

  it('queues only the tasks of keys that it serves', () => {
    const source = newGroup();
    source.call('promise', { owner: 'fig', delay: 1 });
    const target = new Group(bank1, []);
    target.shard.importKeys(ALL_KEYS, source.piece());
    const timers = [target.machine.tasks.size('timer')];
    for (const held of [[ALL_KEYS], []]) {
      target.held = held;
      target.shard.servingChanged([ALL_KEYS]);
      timers.push(target.machine.tasks.size('timer'));
    }
    expect(timers).to.deep.equal([0, 1, 0]);
  });

  it('keeps the later date and the higher sequence of tasks at an import, whichever side has them', () => {
    for (const [here, there] of [
      [1, 2],
      [2, 1],
    ] as const) {
      const [target, source] = [here, there].map((value) => {
        const group = newGroup();
        group.call('deposit', { owner: 'fig', amount: 1 });
        group.machine.meta = { ...group.machine.meta, now: 1_000 * value, sequence: value };
        return group;
      }) as [Group, Group];
      target.shard.importKeys(ALL_KEYS, source.piece());
      expect(target.machine.meta).to.include({ now: 2_000, sequence: 2 });
    }
  });

  it('refuses the same write for its size, whether it has counted the key all along or has imported it', () => {
    const source = newGroup();
    const fill = (group: Group, first: number): number => {
      for (let id = first; id < 200; id++) {
        try {
          group.call('note', { owner: 'fig', id: id - 1, value: 'é'.repeat(5_000) });
          group.call('note', { owner: 'fig', id, value: 'x' });
        } catch (error) {
          expect(error).to.include({ appCode: 'KEY_TOO_LARGE' });
          return id;
        }
      }
      throw new Error('the key has taken 2 MB');
    };
    const last = fill(source, 0);
    expect(source.piece().length).to.be.within(1_000_000, 1024 * 1024);
    const target = newGroup();
    target.call('note', { owner: 'fig', id: 0, value: 'x'.repeat(10_000) });
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect(fill(target, last)).to.equal(last);
  });

  it('shortens the error messages of a key if they would not fit in a piece', () => {
    const source = newGroup();
    for (let id = 0; id < 400; id++) source.call('send', { owner: 'fig', id });
    for (const { id, due } of [...source.machine.tasks.values()])
      source.operate({ type: 'settle', key: 'fig', id, due, error: '€'.repeat(2_000) });
    expect(source.piece().length).to.be.below(384 * 1024);
    const target = newGroup();
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect([...target.machine.tasks.values()].filter(({ error }) => error?.startsWith('€€'))).to.have.length(400);
  });

  it('applies no command that was prepared before its key arrived', () => {
    const group = newGroup();
    group.held = [];
    const entry = group.shard.app.prepareEntry!(group.request('deposit', { owner: 'fig', amount: 1 }, 'fig'));
    expect(group.shard.keysOfCommand(entry)).to.equal('fig');
    expect(() => group.append(entry))
      .to.throw()
      .with.property('appCode', 'VERSION_PENDING');
    expect(group.query('balance', 'fig')).to.equal(undefined);
  });

  it('refuses calls without a key, and data that was written without shards', async () => {
    const group = newGroup();
    const request = group.request('promise', { owner: 'fig', delay: 1 });
    expect(() => group.shard.app.prepareEntry!(request)).to.throw('pass the result of shardApp to connect');

    const plain = new Replica(bank1, { log: () => undefined, workers: new Workers<DeclaredApp>(bank1) });
    const write = async (payload: Uint8Array) => plain.machine.apply({ index: 1, term: 1, time: 0, payload });
    const { signal } = new AbortController();
    await migrate(
      { machine: plain.machine, entries: plain.entries, signal, host: { clock: systemClock(), write } },
      [],
      '',
    );
    const entry = plain.requests.prepare(request);
    group.append(entry, plain.app);
    expect(() => group.shard.keysOfCommand(entry)).to.throw('written without shards');
    const read = (): AsyncIterable<Uint8Array> => plain.machine.snapshot().read() as AsyncIterable<Uint8Array>;
    const error = await rejection(Promise.resolve(group.shard.app.install({ index: 1, term: 1, time: 0, read })));
    expect(error.message).to.contain('written without shards');
  });
});

describe('shardApp', () => {
  it('refuses a state that has something else than empty tables', () => {
    const shard = (state: () => object) => () =>
      shardApp(defineApp({ name: 'x', state, commands: { run: () => 1 } }), { run: () => 'key' });
    expect(shard(() => ({ rows: new Table(), total: 0 }))).to.throw('state.total is not a Table');
    expect(shard(() => ({ rows: new Table([['a', 1]]) }))).to.throw('state.rows begins with rows');
  });

  it('needs a key for each command and query, and for nothing else', () => {
    const { deposit, ...rest } = sharded1.keys;
    // @ts-expect-error A key is missing.
    expect(() => shardApp(bank1, rest)).to.throw('the shard key of deposit');
    // @ts-expect-error There is no such command.
    expect(() => shardApp(bank1, { ...sharded1.keys, withdraw: deposit })).to.throw('no command or query withdraw');
  });
});

/** Only the compiler runs this. */
export async function typeChecks(client: ShardedAppClient<typeof bank1>): Promise<void> {
  (await client.commands.deposit({ owner: 'fig', amount: 1 })) satisfies number;
  for await (const balance of client.watch.balance('fig')) balance satisfies number | undefined;
  // @ts-expect-error The input has another type.
  await client.queries.balance(1);
  // @ts-expect-error A shard key is a string.
  shardApp(bank1, { ...sharded1.keys, deposit: ({ amount }) => amount });
}

describe('the limits of a shard key', () => {
  type Input = { owner: string; id: number; length: number };
  const app = defineApp({
    name: 'sizes',
    state: () => ({ rows: new Table<[string, number], string>() }),
    commands: {
      put: ({ rows }, { owner, id, length }: Input) => void rows.set([owner, id], 'x'.repeat(length)),
      echo: (_, { length }: Input) => 'x'.repeat(length),
      nothing: (_, _text: string) => undefined,
      later: (_, { length }: Input, { after }) => after(60_000, 'nothing', 'x'.repeat(length)),
      cancel: (_, { timer }: { owner: string; timer: string }, { cancel }) => void cancel(timer),
    },
  });
  /** The group's problems with limits, as reported by a host that also has an empty group. */
  const problems = ({ shard }: Group): string[] =>
    limitStatuses(combineReports([shard.replica.report(), new Group(app).shard.replica.report()]))
      .filter(({ problem }) => problem !== undefined)
      .map(({ name, isFull }) => `${name} ${isFull ? 'full' : 'near'}`);

  for (const [name, command, length, code] of [
    ['shardKeyRows', 'put', 8_000, 'KEY_TOO_LARGE'],
    ['shardKeyTasks', 'later', 2_000, 'KEY_TOO_LARGE'],
    ['shardKeyIdempotency', 'echo', 2_000, 'TOO_MANY_KEYS'],
  ] as const)
    it(`warn of ${name} before a command is refused`, async () => {
      const group = await Group.create(app);
      const seen = new Set<string>();
      const fill = (): void => {
        for (let id = 0; id < 1_000; id++) {
          group.call(command, { owner: 'ann', id, length }, `key ${id}`);
          seen.add(problems(group).join());
        }
      };
      expect(fill).to.throw().with.property('appCode', code);
      expect([...seen]).to.deep.equal(['', `${name} near`, `${name} full`]);
      expect(problems(group)).to.deep.equal([`${name} full`]);
    });

  it('end their warning when the key shrinks', async () => {
    const group = await Group.create(app);
    group.call('put', { owner: 'ann', id: 0, length: 900_000 });
    const timer = group.call('later', { owner: 'ann', length: 220_000 });
    expect(problems(group)).to.have.members(['shardKeyRows near', 'shardKeyTasks near']);
    group.call('put', { owner: 'ann', id: 0, length: 1 });
    group.call('cancel', { owner: 'ann', timer });
    expect(problems(group)).to.deep.equal([]);
  });
});
