import { defineApp, effect, Table } from '@lolraft/app';
import { type ClientTransport, nodeId, type RestoreSource, systemClock } from '@lolraft/raft-core';
import { expect } from 'chai';
import { CAPTURE_SERVICE } from '../../src/backup/capture-service.js';
import { hostShardedApp, shardApp, type ShardedAppClient } from '../../src/declared/index.js';
import { decodeFrame, encodeFrame } from '../../src/frame.js';
import { ShardClient } from '../../src/index.js';
import { DeclaredService } from '../declared/support/service.js';
import { save } from '../support/save.js';

const HOSTS = ['h1', 'h2', 'h3'];

const app = defineApp({
  name: 'map',
  state: () => ({ balances: new Table<string, number>(), credited: new Table<[string, string], boolean>() }),
  effects: { pay: effect<string>() },
  commands: {
    credit({ balances, credited }, { to, id }: { to: string; id: string }) {
      if (!credited.has([to, id])) balances.set(to, (balances.get(to) ?? 0) + 1);
      credited.set([to, id], true);
    },
    send({ balances }, { from, to }: { from: string; to: string }, { emit }) {
      balances.set(from, (balances.get(from) ?? 0) - 1);
      emit('pay', to);
    },
  },
  queries: { balance: ({ balances }, account: string) => balances.get(account) ?? 0 },
});
const bank = shardApp(app, { credit: ({ to }) => to, send: ({ from }) => from, balance: (account) => account });

class Bank extends DeclaredService {
  readonly client: ShardedAppClient<typeof app> = this.connect(bank);
  /** Handlers wait for it. */
  gate: Promise<void> | undefined;

  constructor() {
    super(systemClock());
  }

  /** Without a backup, h1 leads the shard of anna, and h2 that of zoe. */
  async start(restore?: RestoreSource): Promise<this> {
    for (const id of HOSTS) {
      const hosted = hostShardedApp(bank, { log: (line) => this.lines.push(line) });
      hosted.handle('pay', async (to, { key }) => {
        await this.gate;
        await this.client.commands.credit({ to, id: key });
      });
      await this.service.start([id], { app: hosted, restore, policy: { automatic: false } });
    }
    await this.client.status();
    if (restore !== undefined) return this;
    await this.admin.split('m');
    await this.lead('anna', 'h1');
    await this.lead('zoe', 'h2');
    return this;
  }

  async lead(key: string, host: string): Promise<void> {
    await this.service.until(
      () =>
        this.service.client.callAt(key, async (group) => {
          await Promise.allSettled([group.transferLeadership(nodeId(host))]);
          return (await group.status()).leader === host;
        }),
      `${host} leads`,
    );
    await this.client.queries.balance(key);
  }

  pay(): Promise<void> {
    return this.client.commands.send({ from: 'zoe', to: 'anna' });
  }

  async total(): Promise<number> {
    await this.service.until(async () => (await this.client.status()).effects === 0, 'all effects have run');
    return (await this.client.queries.balance('anna')) + (await this.client.queries.balance('zoe'));
  }

  /** Writes to both shards. An effect that is not held takes fewer entries than these. */
  async advance(): Promise<void> {
    for (const to of 'bybybyby') await this.client.commands.credit({ to, id: '' });
  }

  /** A backup in which `between` runs after the first capture at `first`, and before those at the other hosts. */
  save(first: string, between: () => Promise<unknown>): Promise<RestoreSource> {
    const options = this.service.connection();
    let captured: () => void;
    const done = new Promise<void>((resolve) => (captured = resolve)).then(between);
    const transport: ClientTransport = {
      connect: async (address, dial) => {
        const connection = await options.transport.connect(address, dial);
        const call = connection.call.bind(connection);
        connection.call = async (request, callOptions) => {
          if (!('method' in request) || request.method !== 'Capture') return call(request, callOptions);
          if (address === this.service.node(first).host.address) return call(request, callOptions).finally(captured);
          await done;
          return call(request, callOptions);
        };
        return connection;
      },
    };
    return save(this.service.use(new ShardClient({ ...options, transport })));
  }
}

async function expectTotal(backup: RestoreSource): Promise<void> {
  await using restored = await new Bank().start(backup);
  expect(await restored.total()).to.equal(0);
}

describe('a backup of shards that pay each other', function () {
  this.timeout(120_000);

  it('has no credit without its payment', async () => {
    await using cluster = await new Bank().start();
    await expectTotal(await cluster.save('h2', () => cluster.pay().then(() => cluster.advance())));
  });

  it('keeps an effect whose handler ends between two shards', async () => {
    await using cluster = await new Bank().start();
    let open: () => void;
    cluster.gate = new Promise((resolve) => (open = resolve));
    await cluster.pay();
    await cluster.advance();
    const backup = await cluster.save('h1', () => {
      open();
      return cluster.advance();
    });
    await expectTotal(backup);
  });

  const gaps: Record<string, (cluster: Bank) => Promise<unknown>> = {
    'a change of leader': (cluster) => cluster.lead('zoe', 'h3'),
    'a move': ({ admin }) => admin.split('z'),
  };
  for (const [what, gap] of Object.entries(gaps))
    it(`begins again after ${what} between two shards`, async () => {
      await using cluster = await new Bank().start();
      const backup = await cluster.save('h2', async () => {
        await gap(cluster);
        await cluster.pay();
        await cluster.total();
      });
      await expectTotal(backup);
    });

  it('holds effects only for a while if it hangs', async () => {
    await using cluster = await new Bank().start();
    await cluster.service.client.callAt('zoe', async (group) => {
      const options = { node: cluster.service.node('h2').host.address };
      for await (const bytes of group.stream(CAPTURE_SERVICE, 'Open', new Uint8Array(), options)) {
        const request = encodeFrame({ id: decodeFrame(bytes)?.value });
        for (const method of ['Hold', 'Capture']) await group.call(CAPTURE_SERVICE, method, request, options);
        await cluster.pay();
        await cluster.total();
        expect(decodeFrame(await group.call(CAPTURE_SERVICE, 'Release', request, options))?.value).to.deep.equal([]);
        break;
      }
    });
  });

  it('lets effects run and shards merge while it is read, with a host down', async () => {
    await using cluster = await new Bank().start();
    await cluster.service.stop('h3');
    const backup = await save(cluster.service.client, async () => {
      await cluster.pay();
      await cluster.total();
      await cluster.admin.merge('m');
    });
    await expectTotal(backup);
  });
});
