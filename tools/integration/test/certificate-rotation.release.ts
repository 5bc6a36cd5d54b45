import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Client, credentials } from '@grpc/grpc-js';
import { type ClientTransport, UnavailableError } from '@lolraft/raft-core';
import { freePortRange, ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { createToken, WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KINDS } from './runbooks/kinds.js';
import { bin } from './support/shell.js';

const raftctl = (...args: string[]) => promisify(execFile)(process.execPath, [bin('raftctl'), ...args]);
const APP = await quickProgram(new URL('bad-days/app-main.js', import.meta.url));
const IDS = ['n1', 'n2', 'n3'];
const SECONDS = 25;
const CASES = [
  ['kvs', 'wss'],
  ['kvs', 'grpcs'],
  ['kvs with shards', 'wss'],
  ['lock', 'wss'],
  ['app', 'wss'],
  ['app with shards', 'wss'],
] as const;

type Tls = Record<'ca' | 'cert' | 'key', Buffer>;

/** Puts over etcd's JSON and gRPC, on connections that stay open. Neither retries, and a follower forwards them. */
function etcdClient(port: number, tls: Tls) {
  const agent = new Agent({ ...tls, keepAlive: true });
  const grpc = new Client(`127.0.0.1:${port}`, credentials.createSsl(tls.ca, tls.key, tls.cert), {
    'grpc.ssl_target_name_override': 'localhost',
    'grpc.enable_http_proxy': 0,
  });
  const same = (bytes: Buffer) => bytes;
  const puts = [
    async () => {
      const sent = request(`https://127.0.0.1:${port}/v3/kv/put`, { agent, method: 'POST' }).end('{"key":"YQ=="}');
      const [response] = (await once(sent, 'response')) as [IncomingMessage];
      expect(response.statusCode, await text(response)).to.equal(200);
    },
    () =>
      new Promise((resolve, reject) => {
        const put = Buffer.from([10, 1, 97]);
        grpc.makeUnaryRequest('/etcdserverpb.KV/Put', same, same, put, (error) => (error ? reject(error) : resolve(0)));
      }),
  ];
  return {
    puts,
    close: () => {
      agent.destroy();
      grpc.close();
    },
  };
}

describe('a rotation of certificates under load', function () {
  this.timeout(180_000);
  for (const [kind, scheme] of CASES)
    it(`fails no call of ${kind} over ${scheme}, also when the replaced ones expire`, async () => {
      const page = (id: string, name: string) => fetch(`http://127.0.0.1:${cluster.node(id).httpPort}/${name}`);
      const isReady = ({ id }: { id: string }): Promise<boolean> =>
        page(id, 'readyz').then(
          ({ ok }) => ok,
          () => false,
        );
      await using cluster: ProcessCluster = await new ProcessCluster({ scheme, isReady }).add(...IDS);
      const { folder, addresses } = cluster;
      const cert = (...args: string[]) => raftctl('cert', ...args, '--dir', folder);
      const issue = (time: string) =>
        Promise.all([
          ...IDS.map((id) => cert('create-node', id, '--host', '127.0.0.1', 'localhost', '--valid-for', time)),
          cert('create-client', 'ops', '--valid-for', time),
        ]);
      const filesOf = (name: string) => Object.entries({ ca: 'ca.pem', cert: `${name}.pem`, key: `${name}.key` });
      const flagsOf = (name: string) => filesOf(name).flatMap(([part, file]) => [`--tls-${part}`, `${folder}/${file}`]);
      const tlsOf = (name: string) =>
        Object.fromEntries(filesOf(name).map(([part, file]) => [part, readFileSync(`${folder}/${file}`)])) as Tls;
      const status = () => raftctl('status', '--endpoints', addresses.join(), ...flagsOf('ops'));
      await cert('create-ca');
      await Promise.all([cert('create-client', 'etcd'), issue('13d')]);
      const lasting = [...IDS, 'ops'].map((name) => ({ name, ...tlsOf(name) }));
      const { token, record } = createToken('nodes', 'admin', Infinity);
      const access = cluster.file(
        'access',
        `certificate CN:ops admin\ncertificate CN:etcd write\ntoken nodes admin never sha256:${record.hash}`,
      );
      const etcdPort = await freePortRange(3);
      await cluster.startAll(({ id, httpPort }) => {
        const [script = '', ...own] = {
          kvs: [bin('kvs'), '--etcd-listen', String(etcdPort + IDS.indexOf(id))],
          'kvs with shards': [bin('kvs'), '--shards', '4', '--shard-token-file', cluster.file(`${id}.token`, token)],
          lock: [bin('lock')],
          app: [APP],
          'app with shards': [APP, '--shards', '--credential', token],
        }[kind];
        const common = ['--cluster-name', 'tally', '--access-file', access, '--http-listen', String(httpPort)];
        return cluster.serveCommand(script, id, ...common, '--http-tls', 'off', ...flagsOf(id), ...own);
      });

      // The load has only seconds, so the service must have created its shards by then.
      const isHealthy = () =>
        status().then(
          () => true,
          () => false,
        );
      await until(isHealthy, 'the cluster is healthy');

      await issue(`${SECONDS}s`);
      const end = Date.now() + SECONDS * 1000;
      for (const { process: server } of cluster.nodes) process.kill(server!.pid, 'SIGHUP');
      const expiryOf = async (id: string) =>
        Number(/"certificate".*} (.*)/.exec(await (await page(id, 'metrics')).text())?.[1]);
      for (const id of IDS) await until(async () => (await expiryOf(id)) * 1000 <= end, `${id} has reloaded`);
      const direct = new (scheme === 'wss' ? WsClientTransport : GrpcClientTransport)({ tls: tlsOf('ops') });
      // With shards, the client reaches only n1, which relays.
      const endpoints = KINDS[kind].hasShards ? addresses.slice(0, 1) : addresses;
      const transport: ClientTransport = {
        connect: (address, options) =>
          endpoints.includes(address)
            ? direct.connect(address, options)
            : Promise.reject(new UnavailableError('no route', 'not_applied')),
      };
      const store = KINDS[kind].open({ transport, endpoints });
      const etcd = kind === 'kvs' ? IDS.map((_, n) => etcdClient(etcdPort + n, tlsOf('etcd'))) : [];
      let writes = 0;
      const calls = [() => store.write(++writes), () => store.has(1), ...etcd.flatMap(({ puts }) => puts)];
      const load = calls.map(async (call) => {
        while (Date.now() < end + 2000) await Promise.all([call(), sleep(10)]);
      });
      const rotate = async () => {
        await until(() => writes > 2, 'the load runs');
        // This time, the nodes notice the files by themselves.
        for (const each of lasting) {
          cluster.file(`${each.name}.key`, String(each.key));
          cluster.file(`${each.name}.pem`, String(each.cert));
        }
        direct.reload(tlsOf('ops'));
      };
      try {
        await Promise.all([...load, rotate()]);
        expect(await store.has(writes)).to.equal(true);
      } finally {
        for (const client of etcd) client.close();
        await store.close();
      }
      const { stdout, stderr } = await status();
      expect(stdout + stderr)
        .to.include('cert create-node n2')
        .and.include('cert create-client');
      for (const id of IDS) expect(cluster.log(id)).not.to.include('has expired');
    });
});
