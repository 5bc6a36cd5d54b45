import { mock } from 'node:test';
import type { MountedService } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type RaftApp, RaftAppClient, RaftClient, start, typedApp, WsClientTransport } from '../../src/index.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';

const POISON = 0xdd;
/** Payload sizes around those at which bytes are inline, share a block, fill a batch, and need several frames. */
const SIZES = [8, 256, 3_000, 16 * 1024, 100_000, 300_000];
const CALLS_PER_SIZE = 12;
/** Three nodes in one process need seconds for the largest size, and a busy machine several times as long. */
const UNHURRIED = { timeout: 240_000 };

/** Bytes that name their number and size, so that they can be checked anywhere. */
function bytesOf(number: number, size: number): Buffer {
  const bytes = Buffer.alloc(size, `${number},`);
  bytes.writeUInt32LE(number);
  bytes.writeUInt32LE(size, 4);
  return bytes;
}

function isIntact(bytes: Uint8Array): boolean {
  const view = Buffer.from(bytes);
  return view.readUInt32LE(4) === view.length && view.equals(bytesOf(view.readUInt32LE(), view.length));
}

/** Keeps each command and query without a copy, and responds with those very bytes. */
function keepingApp(commands: Uint8Array[], queries: Uint8Array[]): RaftApp {
  return {
    apply: (batch) => batch.map(({ payload }) => (commands.push(payload), payload)),
    query(request) {
      // The readiness check sends a single byte.
      if (request.length > 1) queries.push(request);
      return request;
    },
    install: () => undefined,
    snapshot: () => ({ read: () => [] }),
  };
}

/** Responds to a command or a query with its first byte, always in the same buffer. */
function reusingApp(applied: number[]): RaftApp {
  const buffer = new Uint8Array(100);
  return {
    apply: (batch) => batch.map(({ payload }) => (applied.push(...payload.subarray(0, 1)), buffer.fill(payload[0]!))),
    query: (request) => buffer.fill(request[0]!),
    install: () => undefined,
    snapshot: () => ({ read: () => [] }),
  };
}

describe('one node, through each way to call it,', () => {
  const nodes = testNodes();

  // Unknown options also cause a warning.
  beforeEach(() => void mock.method(console, 'warn', () => undefined));
  afterEach(() => mock.restoreAll());

  async function startOne(changes: Partial<RaftApp> = {}) {
    const applied: number[] = [];
    const app = () => ({ ...reusingApp(applied), ...changes });
    const node = nodes.adopt(await start({ ...nodes.options('n1'), cluster: 'bytes', app }));
    const remote = new RaftClient({ transport: new WsClientTransport(), endpoints: [node.raft.address] });
    const group = node.raft.host.group('main') as unknown as Pick<RaftClient, 'write' | 'read' | 'watch'>;
    return { applied, remote, callers: [node.client, remote, group] };
  }

  it('gives each caller its own response if the app reuses its buffer', async () => {
    const { callers, remote } = await startOne();
    await using _ = remote;
    for (const caller of callers) {
      const written = await caller.write(Uint8Array.of(9));
      const read = await Promise.all([1, 2, 3].map((byte) => caller.read(Uint8Array.of(byte))));
      expect([written, ...read].map(({ value }) => value[99])).to.deep.equal([9, 1, 2, 3]);
    }
  });

  it('fails a call to which the app responds with text or nothing', async () => {
    const apply: RaftApp['apply'] = ([first]) => [(first?.payload[0] === 1 ? 'text' : undefined) as never];
    const { callers, remote } = await startOne({ query: () => 'text' as never, apply });
    await using _ = remote;
    for (const caller of callers) {
      expect(await failure(caller.read(Uint8Array.of(1)))).to.include({ code: 'APP_FAILED' });
      for (const byte of [1, 2])
        expect(await failure(caller.write(Uint8Array.of(byte)))).to.include({
          appCode: 'BAD_ANSWER',
          outcome: 'unknown',
        });
    }
  });

  it('gives each caller its own response if the codec of a typedApp reuses its buffer', async () => {
    const buffer = new Uint8Array(1);
    const byte = { encode: (value: number) => buffer.fill(value), decode: (bytes: Uint8Array) => bytes[0]! };
    const codec = { command: byte, response: byte, query: byte, answer: byte };
    const app = typedApp({ apply: (n) => n, query: async (n) => n, install() {} }, codec);
    const { callers, remote } = await startOne(app);
    await using _ = remote;
    for (const caller of callers)
      for (const method of ['write', 'read'] as const) {
        const responses = await Promise.all([1, 2, 3].map((n) => caller[method](Uint8Array.of(n))));
        expect(responses.map(({ value }) => value[0])).to.deep.equal([1, 2, 3]);
      }
    const typed = new RaftAppClient(remote, codec);
    expect((await typed.write(7, { acknowledge: 'commit' } as never)).value).to.equal(7);
  });

  for (const [what, chunks] of [
    ['a Buffer in place of a list', Buffer.from('state')],
    ['an ArrayBuffer', [new ArrayBuffer(8)]],
    ['a Float64Array', [Float64Array.of(1.5)]],
  ] as const)
    it(`takes no snapshot of ${what}`, async () => {
      const { remote } = await startOne({ snapshot: () => ({ read: () => chunks as never }) });
      await using _ = remote;
      await remote.write(Uint8Array.of(1));
      expect((await failure(remote.takeSnapshot())).message).to.include('must be a Uint8Array');
    });

  it('fails a method of a service that responds with text', async () => {
    let hasEnded = false;
    const methods: MountedService['methods'] = {
      One: { kind: 'unary', role: 'read', handle: async () => '5' as never },
      Many: {
        kind: 'stream',
        role: 'read',
        async *handle() {
          try {
            yield '5' as never;
          } finally {
            hasEnded = true;
          }
        },
      },
    };
    const { remote } = await startOne({ servicesToMount: [{ name: 'test.Text', methods }] });
    await using _ = remote;
    const none = new Uint8Array();
    for (const call of [
      () => remote.call('test.Text', 'One', none),
      () => remote.stream('test.Text', 'Many', none).next(),
    ])
      expect(await failure(call())).to.include({ appCode: 'BAD_ANSWER', outcome: 'unknown' });
    expect(hasEnded).to.equal(true);
    expect(() => remote.duplex('test.Text', 'One', undefined as never)).to.throw('must be an iterable');
  });

  it('refuses input of a wrong type, which leaves later calls intact', async () => {
    const { applied, callers, remote } = await startOne();
    await using _ = remote;
    const bytes = Uint8Array.of(1);
    for (const caller of callers) {
      const calls: Promise<unknown>[] = [];
      for (const payload of ['2000', new ArrayBuffer(100), { a: 1 }, [1], new Uint16Array(9), null] as never[]) {
        calls.push(caller.write(payload), caller.read(payload));
        expect(() => caller.watch(payload)).to.throw('a payload must be a Uint8Array');
      }
      for (const timeout of ['1s', '5000', NaN] as never[])
        calls.push(caller.write(bytes, { timeout }), caller.read(bytes, { timeout }));
      for (const level of ['stale', { type: 'local', minIndex: NaN }] as never[])
        calls.push(caller.read(bytes, { level }));
      calls.push(caller.read(bytes, { level: 'local', minIndex: 1 } as never));
      if (caller instanceof RaftClient)
        for (const traceparent of [null, ['a']] as never[]) calls.push(caller.write(bytes, { traceparent }));
      for (const error of await Promise.all(calls.map(failure)))
        expect(error).to.include({ code: 'INVALID_ARGUMENT', outcome: 'not_applied' });
      await Promise.all([1, 2, 3].map((byte) => caller.write(new Uint8Array(100).fill(byte))));
      expect(applied.splice(0)).to.deep.equal([1, 2, 3]);
    }
  });
});

describe('buffers that a caller overwrites, and those that an app keeps', () => {
  const nodes = testNodes();

  it('stay apart, through each way to call a node', async () => {
    const members = await freeMembers(['n1', 'n2', 'n3']);
    const queries: Uint8Array[] = [];
    const replicas = await Promise.all(
      Object.keys(members).map(async (id) => {
        const commands: Uint8Array[] = [];
        const app = () => keepingApp(commands, queries);
        return { commands, node: nodes.adopt(await start({ ...nodes.options(id), cluster: 'bytes', members, app })) };
      }),
    );
    await using remote = new RaftClient({ transport: new WsClientTransport(), endpoints: Object.values(members) });
    await remote.read(bytesOf(0, 8), UNHURRIED);
    const callers = [
      {
        write: remote.write.bind(remote),
        read: async (bytes: Uint8Array, options: typeof UNHURRIED) => (await remote.read(bytes, options)).value,
      },
      ...replicas.map(({ node }) => node),
    ];
    const kept: Uint8Array[] = [];
    let count = 0;
    const call = async (send: (bytes: Uint8Array) => Promise<Uint8Array>, size: number): Promise<void> => {
      const number = ++count;
      const bytes = bytesOf(number, size);
      const pending = send(bytes);
      bytes.fill(POISON);
      const response = await pending;
      expect(bytesOf(number, size).equals(response), `response ${number} of ${size} bytes`).to.equal(true);
      if (number % 3 === 0) kept.push(response);
      else response.fill(POISON);
    };
    for (const size of SIZES)
      await Promise.all(
        callers.flatMap((caller) =>
          Array.from({ length: CALLS_PER_SIZE }, () => [
            call(async (bytes) => (await caller.write(bytes, UNHURRIED)).value, size),
            call((bytes) => caller.read(bytes, UNHURRIED), size),
          ]).flat(),
        ),
      );
    await until(() => replicas.every(({ commands }) => commands.length === count / 2), 'all commands');
    for (const each of [kept, queries, ...replicas.map(({ commands }) => commands)])
      expect(each.filter((bytes) => !isIntact(bytes))).to.have.length(0);
  });
});
