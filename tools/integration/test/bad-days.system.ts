import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { type Command, ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { KINDS, type Store } from './runbooks/kinds.js';
import { bin } from './support/shell.js';

const APP = await quickProgram(new URL('bad-days/app-main.js', import.meta.url));
const SERVERS = {
  kvs: [bin('kvs')],
  lock: [bin('lock')],
  app: [APP],
  'app with shards': [APP, '--shards'],
  'app as a RaftApp': [APP, '--raft-app'],
} as const;
const AS_PROCESS_1 = ['--map-root-user', '--pid', '--fork', '--kill-child'];
/** Delays the writes of the log while the file `slow` exists. */
const SLOW_DISK = `
  const fs = require('node:fs');
  const { writev } = fs;
  fs.writev = (...args) => fs.existsSync(__dirname + '/slow') ? setTimeout(writev, 700, ...args) : writev(...args);
  require('node:module').syncBuiltinESMExports();`;

// The tests of a kind share one cluster, in which n3 has each fault.
for (const [kind, [script, ...own]] of Object.entries(SERVERS))
  describe(`a node of ${kind}`, function () {
    this.timeout(120_000);
    const authority = new Authority('cluster');
    let cluster: ProcessCluster;
    let store: Store;
    let writes = 0;

    const get = (id: string, page: string) =>
      fetch(`http://127.0.0.1:${cluster.node(id).httpPort}/${page}`).then(
        async (response) => `${response.status} ${await response.text()}`,
        () => 'down',
      );
    const command = (id: string, issuer = authority, name = 'tally'): Command => {
      const tls = Object.entries({ ...issuer.issue(id), ca: authority.cert });
      const flags = tls.flatMap(([part, pem]) => [`--tls-${part}`, cluster.file(`${id}.${part}`, pem)]);
      const http = ['--http-listen', String(cluster.node(id).httpPort), '--http-tls', 'off'];
      return cluster.serveCommand(script, id, '--cluster-name', name, ...flags, ...http, ...own);
    };
    /** Stops n3, and runs `fault`. Waits until n3 has logged each pattern. */
    const logs = async (patterns: RegExp[], fault: () => Promise<unknown>) => {
      await cluster.terminate('n3');
      const from = cluster.log('n3').length;
      await fault();
      const log = () => cluster.log('n3').slice(from);
      for (const pattern of patterns)
        await until(
          () => pattern.test(log()),
          () => `${pattern} in:\n${log()}`,
        );
    };
    const serves = async () => {
      await store.write(++writes);
      for (let n = 1; n <= writes; n++) expect(await store.has(n)).to.equal(true);
    };

    before(async () => {
      const isReady = async ({ id }: { id: string }) => (await get(id, 'readyz')).startsWith('200');
      cluster = await new ProcessCluster({ scheme: 'wss', isReady }).add('n1', 'n2', 'n3');
      await cluster.startAll(({ id }) => command(id));
      const transport = new WsClientTransport({ tls: { ...authority.issueFor('client'), ca: authority.cert } });
      store = KINDS[kind as keyof typeof SERVERS].open({ transport, endpoints: cluster.addresses.slice(0, 2) });
      await serves();
    });

    after(async () => {
      await store.close();
      await cluster[Symbol.asyncDispose]();
    });

    it('with a wrong certificate is alive and not ready, and both sides log the refusal', async () => {
      await logs([/connection refused/], () => cluster.launch('n3', command('n3', new Authority('other'))));
      const refusals = () =>
        cluster
          .log('n1')
          .split('\n')
          .filter((line) => line.includes('connection refused'));
      await until(
        () => /certificate/i.test(refusals().join()),
        () => cluster.log('n1'),
      );
      expect(await get('n3', 'livez')).to.match(/^200/);
      expect(await get('n3', 'readyz')).to.match(/^503/);
      await until(async () => /^\w+refused\w*(\{.*\})? [1-9]/m.test(await get('n1', 'metrics')), 'the metric counts');
      await serves();
    });

    it('logs a slow disk', async () => {
      await logs([/slow disk/], async () => {
        const [node, ...args] = command('n3');
        await cluster.start('n3', [node, '--require', cluster.file('slow.cjs', SLOW_DISK), ...args]);
        cluster.file('slow', '');
        await serves();
      });
      rmSync(`${cluster.folder}/slow`);
      expect(await get('n3', 'livez')).to.match(/^200/);
    });

    it('exits with 0 at SIGTERM as process 1', async function () {
      // Not every system has these programs, or allows user namespaces.
      if (spawnSync('unshare', [...AS_PROCESS_1, 'pgrep', '--version']).status !== 0) this.skip();
      // A program's own server must not keep the process alive.
      const server = "require('node:http').createServer().listen(0, '127.0.0.1')";
      const handle = script === APP ? ['--require', cluster.file('handle.cjs', server)] : [];
      const [node, ...args] = command('n3');
      await cluster.restart('n3', ['unshare', ...AS_PROCESS_1, node, ...handle, ...args]);
      const { pid, exited } = cluster.node('n3').process!;
      const child = Number(spawnSync('pgrep', ['-P', String(pid)]).stdout);
      expect(child).to.be.above(1);
      process.kill(child, 'SIGTERM');
      expect(await exited).to.deep.equal({ code: 0, signal: null });
      await serves();
    });

    it('that has lost its disk is renewed by itself', async () => {
      await cluster.terminate('n3');
      cluster.wipe('n3');
      await cluster.start('n3', command('n3'));
      await serves();
    });

    it('with another cluster name bootstraps no second cluster, and says what differs', async () => {
      await logs([/runs the cluster .+tally.+, not .+second/], () => {
        cluster.wipe('n3');
        return cluster.launch('n3', command('n3', authority, 'second'));
      });
      expect((await cluster.node('n3').process?.exited)?.code).to.equal(1);
      await serves();
    });
  });
