import { execFile } from 'node:child_process';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { Authority, type Certificate } from '@lolraft/raft-testkit/certificates';
import { type Command, freePort, ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { bin } from './support/shell.js';

const APP = await quickProgram(new URL('bad-days/app-main.js', import.meta.url));
const SERVERS = {
  kvs: [bin('kvs')],
  'kvs with shards': [bin('kvs'), '--shards', '2'],
  lock: [bin('lock')],
  app: [APP],
  'app with shards': [APP, '--shards'],
} as const;
const REVOKED = /the certificate of n4 is revoked/;

describe('a removed node returns only with an empty directory and a new certificate', function () {
  this.timeout(600_000);
  const authority = new Authority('cluster');
  const old = authority.issue('n4');

  function statusOf(port: number, path: string, body?: string): Promise<number | undefined> {
    return new Promise((resolve, reject) => {
      const options = {
        host: '127.0.0.1',
        port,
        path,
        method: body ? 'POST' : 'GET',
        ...old,
        ca: authority.cert,
        agent: false,
      };
      request(options, (response) => resolve(text(response).then(() => response.statusCode)))
        .on('error', reject)
        .end(body);
    });
  }

  for (const [kind, [script, ...own]] of Object.entries(SERVERS))
    it(kind, async () => {
      await using cluster = await new ProcessCluster({ scheme: 'wss', isReady: () => true }).add(
        'n1',
        'n2',
        'n3',
        'n4',
      );
      const etcdPort = await freePort();
      const tls = (name: string, certificate: Certificate): string[] =>
        Object.entries({ ...certificate, ca: authority.cert }).flatMap(([part, pem]) => [
          `--tls-${part}`,
          cluster.file(`${name}.${part}`, pem),
        ]);
      const command = (id: string, certificate = authority.issue(id)): Command => {
        const http = ['--http-listen', String(cluster.node(id).httpPort), '--http-tls', 'mutual'];
        const etcd =
          kind === 'kvs' && id === 'n1' ? ['--http-api', 'true', '--etcd-listen', `127.0.0.1:${etcdPort}`] : [];
        return cluster.serveCommand(
          script,
          id,
          '--cluster-name',
          'tally',
          ...tls(id, certificate),
          ...http,
          ...etcd,
          ...own,
        );
      };
      const endpoints = ['--endpoints', cluster.addresses.slice(0, 3).join()];
      const admin = authority.issueFor('admin');
      /** @returns `ok`, or the output of a failure. */
      const raftctl = (args: string[], certificate = admin): Promise<string> =>
        promisify(execFile)(process.execPath, [
          bin('raftctl'),
          ...endpoints,
          ...tls('client', certificate),
          ...args,
        ]).then(
          () => 'ok',
          (error: unknown) => `${String(error)}${(error as { stdout: string }).stdout}`,
        );
      const restartUntil = async (line: RegExp, act?: () => Promise<void>): Promise<void> => {
        const from = cluster.log('n4').length;
        await cluster.launch('n4');
        await act?.();
        await until(
          () => line.test(cluster.log('n4').slice(from)),
          () => `${String(line)} in:\n${cluster.log('n4').slice(from)}`,
        );
        await cluster.terminate('n4');
      };
      let status = '';
      const untilHealthy = () =>
        until(
          async () => (status = await raftctl(['status'])) === 'ok',
          () => status,
        );
      const httpStatuses = () =>
        Promise.all([
          statusOf(cluster.node('n1').httpPort, '/v1/leases'),
          statusOf(etcdPort, '/v3/kv/range', '{"key":"YQ=="}'),
        ]);
      const add = ['add', 'n4', cluster.node('n4').address];

      await cluster.startAll(({ id }) => command(id, id === 'n4' ? old : undefined));
      await untilHealthy();
      expect(await raftctl(['members'], old)).to.equal('ok');
      if (kind === 'kvs') expect(await httpStatuses()).to.deep.equal([200, 200]);
      await cluster.terminate('n4');
      expect(await raftctl(['remove', 'n4'])).to.equal('ok');
      const fresh = authority.issue('n4', 1, new Date());
      await until(async () => REVOKED.test(await raftctl(['members'], old)), 'the certificate is revoked');
      if (kind === 'kvs') expect(await httpStatuses()).to.deep.equal([401, 401]);
      await restartUntil(kind.includes('shards') ? /lol sharding: .*n4 was removed/ : /removed/);

      cluster.wipe('n4');
      await restartUntil(
        REVOKED,
        async () => void expect(await raftctl([...add, '--timeout', '3s'])).not.to.equal('ok'),
      );
      cluster.wipe('n4');
      await cluster.launch('n4', command('n4', fresh));
      expect(await raftctl(add), cluster.log('n4')).to.equal('ok');
      await untilHealthy();
      expect(await raftctl(['members'], old)).to.match(REVOKED);
    });
});
