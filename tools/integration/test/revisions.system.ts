import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { KvsClient } from '@lolraft/kvs-client';
import { freePort, ServerProcess, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';

const programOf = (name: string) =>
  fileURLToPath(new URL(`../../bin/${name}.cjs`, import.meta.resolve(`@lolraft/${name}`)));
const run = (name: string, ...args: string[]) => promisify(execFile)(process.execPath, [programOf(name), ...args]);

describe('the revisions of kvs after data was lost', function () {
  this.timeout(180_000);
  let folder = '';
  let address = '';
  let etcd = '';
  const at = (name: string) => path.join(folder, name);

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-revisions-'));
    address = `ws://127.0.0.1:${await freePort()}`;
    etcd = `127.0.0.1:${await freePort()}`;
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  /** Runs one node on a directory for as long as `use` takes. */
  async function serving<T>(name: string, flags: string[], use: (client: KvsClient) => Promise<T>): Promise<T> {
    const args = [programOf('kvs'), 'serve', '--id', 'n1', '--members', `n1=${address}`, '--data-dir', at(name)];
    const server = await ServerProcess.start(name, process.execPath, [...args, ...flags], at(`${name}.log`));
    try {
      const subcommand = flags.includes('manual') ? 'init' : 'info';
      await until(
        () => run('raftctl', subcommand, '--endpoints', address).then(Boolean, () => false),
        `${name} serves`,
      );
      await using client = new KvsClient({ transport: new WsClientTransport(), endpoints: [address], timeout: 60_000 });
      return await use(client);
    } finally {
      await server.stop('SIGTERM');
    }
  }

  async function write(client: KvsClient, key = 'config'): Promise<number> {
    let revision = 0;
    for (let i = 0; i < 5; i++) ({ revision } = await client.put(key, 'lost'));
    return revision;
  }

  /** What a client of the lost cluster finds. Returns the new revision. */
  async function expectBeyond(client: KvsClient, known: number): Promise<number> {
    expect((await client.get('config'))?.modRevision, 'keys keep their revisions').to.be.below(10);
    const { revision } = await client.put('config', 'new');
    expect(revision).to.be.above(known);
    const body = JSON.stringify({ create_request: { key: btoa('config'), start_revision: known + 1 } });
    let events = '';
    for await (const piece of (await fetch(`http://${etcd}/v3/watch`, { method: 'POST', body })).body ?? []) {
      events += Buffer.from(piece as Uint8Array).toString();
      if (/"canceled"|"events"/.test(events)) break;
    }
    expect(events).to.include('"compact_revision"');
    return revision;
  }

  async function recover(from: string, into: string): Promise<string[]> {
    const { stdout } = await run('raftctl', 'recover', at(from), '--into', at(into), '--yes-i-know');
    return ['--cluster-id', /is now cluster ([0-9a-f]+),/.exec(stdout)?.[1] ?? ''];
  }

  it('rise with each restore of one backup, and with each recovery of one directory', async () => {
    const listen = ['--etcd-listen', etcd];
    await serving('old', [], async (client) => {
      await write(client);
      await run('kvs', 'snapshot', 'save', at('backup'), '--endpoints', address);
    });
    cpSync(at('old'), at('behind'), { recursive: true });
    let known = await serving('old', [], write);
    const check = (client: KvsClient) => expectBeyond(client, known);
    const restore = [...listen, '--bootstrap', 'manual', '--restore', at('backup')];
    known = await serving('first', restore, check);
    known = await serving('second', restore, check);
    known = await serving('third', [...listen, ...(await recover('behind', 'third'))], check);
    const last = await recover('behind', 'fourth');
    known = await serving('fourth', [...listen, ...last], check);
    const next = await serving('fourth', last, async (client) => (await client.put('config', 'v')).revision);
    expect(next, 'a restart skips none').to.equal(known + 1);
  });

  it('rise in every shard after a recovery', async () => {
    const keys = ['0', 'z'];
    const shards = ['--shards', '2'];
    const writeAll = (client: KvsClient) => Promise.all(keys.map((key) => write(client, key)));
    await serving('old', shards, writeAll);
    const flags = await recover('old', 'new');
    const known = await serving('old', shards, writeAll);
    const revisions = await serving('new', [...shards, ...flags], writeAll);
    expect(Math.min(...revisions)).to.be.above(Math.max(...known) + 5);
  });
});
