import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { RaftClient } from '@lolraft/raft-client';
import { type ClientTransport, RaftHost, type Transport } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { GrpcClientTransport, GrpcTransport } from '@lolraft/transport-grpc';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { freePorts, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { Journal } from './support/journal.js';

const PAGE = fileURLToPath(new URL('../../../../docs/reference/server.md', import.meta.url));
const MIB = 1024 * 1024;

/** The documented configuration with these ports: the proxy's and the node's for each server, in order. */
function configuration(ports: readonly number[]): string {
  const [, example = ''] = /```nginx\n([^]*?)```/.exec(readFileSync(PAGE, 'utf8')) ?? [];
  const left = [...ports];
  const servers = example.replaceAll(/10\.0\.0\.\d+:\d+/g, () => `127.0.0.1:${left.shift() ?? 'none'}`);
  expect(left, 'addresses in the example').to.deep.equal([]);
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${kind};`);
  return `daemon off; master_process off; pid pid; error_log stderr warn;
events {}
http { access_log off; ${folders.join(' ')}
${servers}}`;
}

describe('nginx in front of a node, set up as the documentation says', function () {
  let folder = '';
  let nginx: ChildProcess | undefined;
  let output = '';
  let ports: readonly number[] = [];

  before(async function () {
    if (spawnSync('nginx', ['-v']).status !== 0) {
      console.log('      skipped: needs nginx');
      this.skip();
    }
    folder = mkdtempSync(path.join(tmpdir(), 'lol-nginx-'));
    ports = await freePorts(4);
    writeFileSync(path.join(folder, 'nginx.conf'), configuration(ports));
    const program = spawn('nginx', ['-p', folder, '-c', 'nginx.conf'], { stdio: ['ignore', 'ignore', 'pipe'] });
    program.stderr.on('data', (piece) => (output += String(piece)));
    nginx = program;
    await until(() => {
      if (program.exitCode !== null) throw new Error(`nginx has ended: ${output}`);
      // nginx responds with an error while no node is behind it.
      return fetch(`http://127.0.0.1:${ports[0] ?? 0}`).then(
        ({ status }) => status === 502,
        () => false,
      );
    }, 'nginx responds');
  });

  after(async () => {
    if (nginx?.exitCode === null) {
      nginx.kill('SIGTERM');
      await once(nginx, 'exit');
    }
    if (folder !== '') rmSync(folder, { recursive: true, force: true });
  });

  /** Runs a node that is reached only through the proxy. */
  async function through(
    address: string,
    transport: Transport,
    client: ClientTransport,
    use: (client: RaftClient) => Promise<void>,
  ): Promise<void> {
    await using host = await RaftHost.start({
      id: 'n1',
      cluster: { name: 'proxied', token: address },
      initial: 'new',
      members: [{ id: 'n1', address }],
      groups: { main: { app: new Journal() } },
      transport,
      storage: new MemoryStorage(),
    });
    await using proxiedClient = new RaftClient({ transport: client, endpoints: [address], session: false });
    expect((await proxiedClient.status(address)).id).to.equal(host.id);
    await use(proxiedClient);
  }

  /** Writes far more than nginx's default request limit. There are no retries, so a cut connection fails a write. */
  async function writeMuch(client: RaftClient): Promise<void> {
    const writes = Array.from({ length: 16 }, (_, i) => client.write(new Uint8Array(MIB / 2).fill(i)));
    expect(
      (await Promise.all(writes)).map(({ value }) => Number(Buffer.from(value).toString())).sort((a, b) => a - b),
    ).to.deep.equal(writes.map((_, i) => i + 1));
    for await (const { role } of client.watchStatus(client.addresses[0] ?? '')) {
      expect(role).to.equal('leader');
      break;
    }
  }

  it('forwards WebSockets', async () => {
    const [proxy = 0, own = 0] = ports;
    const address = `ws://127.0.0.1:${proxy}`;
    const transport = new WsTransport({ listen: `127.0.0.1:${own}`, advertise: address });
    await through(address, transport, new WsClientTransport(), writeMuch);
  });

  it('forwards gRPC, however much one stream carries', async () => {
    const [, , proxy = 0, own = 0] = ports;
    const address = `grpc://127.0.0.1:${proxy}`;
    const transport = new GrpcTransport({ listen: `127.0.0.1:${own}`, advertise: address });
    await through(address, transport, new GrpcClientTransport(), writeMuch);
    expect(output).not.to.include('too large');
  });
});
