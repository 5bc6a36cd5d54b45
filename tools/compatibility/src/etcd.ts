import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { ProcessCluster } from '@lolraft/tool-process-kit';
import type { Cluster } from './cluster.js';

/** Fills a real etcd with keys, a lease and users, and saves its snapshot in the cluster's folder. */
export async function saveEtcdSnapshot(cluster: Cluster): Promise<string> {
  const isReady = (_: unknown, output: string): boolean => output.includes('ready to serve client requests');
  await using etcd = await new ProcessCluster({ scheme: 'http', isReady }).add('etcd');
  const { address, httpPort, dataDir } = etcd.node('etcd');
  const url = `http://127.0.0.1:${httpPort}`;
  const urls = ['--listen-client-urls', url, '--advertise-client-urls', url, '--listen-peer-urls', address];
  await etcd.start('etcd', ['etcd', '--data-dir', dataDir, ...urls]);
  const etcdctl = async (line: string): Promise<string> => {
    const args = ['--endpoints', url, '--dial-timeout=60s', '--command-timeout=60s', ...line.split(' ')];
    return (await promisify(execFile)('etcdctl', args, { cwd: cluster.folder })).stdout;
  };
  const [, lease] = (await etcdctl('lease grant 86400')).split(' ');
  for (const line of [
    'put first one',
    'put first two',
    'put deleted ü',
    'del deleted',
    `put leased yes --lease ${lease}`,
    'user add root:secret',
    'user grant-role root root',
    'user add anna:geheim',
    'role add reader',
    'role grant-permission reader read first',
    'user grant-role anna reader',
    'snapshot save etcd.db',
  ])
    await etcdctl(line);
  return path.join(cluster.folder, 'etcd.db');
}

/** Checks the lease and the users of that snapshot. It uses etcd's JSON API on n1, so it needs no program of etcd. */
export async function checkEtcdImport({ servers }: Cluster): Promise<void> {
  const { command, httpPort } = servers.node('n1');
  assert(command !== undefined);
  await servers.restart('n1', [...command, '--etcd-listen', `127.0.0.1:${httpPort}`]);
  const post = async (method: string, body: object, authorization?: string): Promise<string> => {
    const headers = authorization === undefined ? {} : { authorization };
    const request = { method: 'POST', headers, body: JSON.stringify(body) };
    return (await fetch(`http://127.0.0.1:${httpPort}/v3/${method}`, request)).text();
  };
  const get = (key: string, token?: string): Promise<string> => post('kv/range', { key: btoa(key) }, token);
  const logIn = (password: string): Promise<string> => post('auth/authenticate', { name: 'anna', password });

  const ID = /"lease":"(\d+)"/.exec(await get('leased'))?.[1];
  assert.match(await post('lease/timetolive', { ID }), /"grantedTTL":"86400"/);
  // The recording leaves the users disabled, because they would lock out the native API.
  await post('auth/enable', {});
  assert.match(await logIn('wrong'), /invalid user ID or password/);
  const { token } = JSON.parse(await logIn('geheim')) as { token: string };
  assert.match(await get('first', token), new RegExp(`"value":"${btoa('two')}"`));
  assert.match(await get('leased', token), /permission denied/);
}
