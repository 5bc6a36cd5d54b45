import { Authority } from '@lolraft/raft-testkit/certificates';
import type { ProcessNode } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import { expect } from 'chai';
import path from 'node:path';
import { PROGRAM } from '../../support/program.js';
import { etcdctl, Served, serveEtcd } from './servers.js';

/** What a client needs for a port with TLS and an access file. */
export interface Login {
  readonly caFile: string;
  readonly user: string;
  readonly password: string;
}

/** Nodes of kvs, and how clients reach them. */
export interface Deployment {
  readonly kvs: Served;
  /** Undefined if the port has neither TLS nor an access file. */
  readonly login?: Login;
}

export function urlOf({ login }: Deployment, endpoint: string): string {
  return `${login === undefined ? 'http' : 'https'}://${endpoint}`;
}

/** The flags with which etcdctl reaches a deployment. */
export function ctlFlags({ login }: Deployment): string[] {
  return login === undefined ? [] : ['--cacert', login.caFile, '--user', `${login.user}:${login.password}`];
}

/** The index of the node that reports that it leads. @throws if there is none. */
export async function leaderIn(deployment: Deployment): Promise<number> {
  for (const [i, endpoint] of deployment.kvs.endpoints.entries()) {
    const args = [...ctlFlags(deployment), 'endpoint', 'status', '-w', 'fields'];
    const { stdout } = await etcdctl([urlOf(deployment, endpoint)], args);
    if (/"MemberID" : (\d+)\n.*"Leader" : \1\n/s.test(stdout)) return i;
  }
  throw new Error('no node leads');
}

async function saveEtcd(file: string): Promise<void> {
  await using etcd = await serveEtcd();
  expect(await etcdctl(etcd.endpoints, ['put', 'imported', 'yes'])).to.include({ code: 0 });
  expect(await etcdctl(etcd.endpoints, ['snapshot', 'save', file])).to.include({ code: 0 });
}

/**
 * Three nodes as after a move from etcd to production: with an imported store, an access file, certificates between
 * the nodes, and a certificate of another authority at etcd's port. Needs etcd and etcdctl.
 * @param nodeFlags Returns the flags of Node.js for a node.
 */
export async function serveProduction(
  nodeFlags: (node: ProcessNode, kvs: Served) => Promise<readonly string[]> = async () => [],
): Promise<Required<Deployment>> {
  const kvs = await new Served('wss').add('n0', 'n1', 'n2');
  const [nodeAuthority, etcdAuthority] = [new Authority('nodes'), new Authority('etcd authority')];
  const { record, token } = createToken('app', 'write', Infinity);
  const deployment = {
    kvs,
    login: { caFile: kvs.file('etcd-ca.pem', etcdAuthority.cert), user: 'app', password: token },
  };
  const snapshot = path.join(kvs.folder, 'etcd.db');
  await saveEtcd(snapshot);
  const port = etcdAuthority.issueFor('etcd');
  const shared = [
    ...['--restore', snapshot, '--access-file', kvs.file('access', `${formatToken(record)}\n`)],
    ...['--tls-ca', kvs.file('ca.pem', nodeAuthority.cert)],
    ...['--cert-file', kvs.file('etcd.pem', port.cert), '--key-file', kvs.file('etcd.key', port.key)],
    ...['--etcd-members', kvs.nodes.map(({ id, httpPort }) => `${id}=https://127.0.0.1:${httpPort}`).join()],
  ];
  const flags = new Map<string, readonly string[]>();
  for (const node of kvs.nodes) flags.set(node.id, await nodeFlags(node, kvs));
  await kvs.serve(
    ({ id, httpPort }) => {
      const { cert, key } = nodeAuthority.issue(id);
      const own = ['--tls-cert', kvs.file(`${id}.pem`, cert), '--tls-key', kvs.file(`${id}.key`, key)];
      const listen = ['--listen-client-urls', `https://127.0.0.1:${httpPort}`];
      const [program, ...args] = kvs.serveCommand(PROGRAM, id, ...listen, ...own, ...shared);
      return [program, ...(flags.get(id) ?? []), ...args];
    },
    (endpoint) => etcdctl([urlOf(deployment, endpoint)], [...ctlFlags(deployment), 'get', 'imported']),
  );
  return deployment;
}
