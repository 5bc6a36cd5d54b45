import assert from 'node:assert/strict';
import { renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import type { Cluster } from './cluster.js';
import { CLUSTER_SCENARIOS } from './cluster-scenarios.js';
import { checkEtcdImport, saveEtcdSnapshot } from './etcd.js';
import type { Scenario } from './scenario.js';
import { ledger, type Service, serviceNamed, starter } from './services.js';
import { inStarter, installStarter } from './starter.js';
import { TALLY_SCENARIOS } from './tally-scenarios.js';

/** Moves the directory of a stopped node to `ID-former`, and adds the node again with an empty one. */
async function bringBack(cluster: Cluster, id: string): Promise<void> {
  const { dataDir, command } = cluster.servers.node(id);
  assert(command !== undefined);
  renameSync(dataDir, path.join(cluster.folder, `${id}-former`));
  await cluster.servers.start(id, [...command, '--bootstrap', 'manual']);
  await cluster.run('raftctl', ['add', id, cluster.urlOf(id)]);
}

/** Checks that n3 is a voter: while n1 is stopped, a write needs n3 for its majority. */
async function checkThatN3Votes(cluster: Cluster, service: Service): Promise<void> {
  await cluster.servers.terminate('n1');
  await service.write(cluster);
  await cluster.servers.start('n1');
}

async function checkThatFormerN3IsRefused(cluster: Cluster): Promise<void> {
  const { servers } = cluster;
  await servers.kill('n3');
  servers.wipe('n3');
  renameSync(path.join(cluster.folder, 'n3-former'), servers.node('n3').dataDir);
  const { length } = servers.log('n3');
  await servers.launch('n3');
  const log = (): string => servers.log('n3').slice(length);
  await until(
    () => log().includes('"code":"REMOVED"'),
    () => `the former n3 is refused:\n${log()}`,
  );
}

/** n1 was recovered without n2 and n3, which have returned empty. */
function recovered(name: string, service: Service): Scenario {
  return {
    name,
    service,
    async arrange(cluster) {
      // With n2 stopped, the write needs n1, which then has all earlier entries.
      await cluster.servers.terminate('n2');
      await service.write(cluster);
      await cluster.servers.kill('n3');
      await cluster.run('raftctl', ['recover', '--host', 'n2', '--host', 'n3', '--yes-i-know']);
      for (const id of ['n2', 'n3']) await bringBack(cluster, id);
      rmSync(path.join(cluster.folder, 'n2-former'), { recursive: true });
    },
    check: {
      title: 'counts the vote of a returned node, and refuses its lost directory',
      async run(cluster) {
        await checkThatN3Votes(cluster, service);
        await checkThatFormerN3IsRefused(cluster);
      },
    },
  };
}

/** n3 was removed, and has returned with a new certificate. */
function returned(name: string, service: Service): Scenario {
  return {
    name,
    service,
    tls: true,
    async arrange(cluster) {
      // A running node would end by itself after its removal, which `run` takes for a failure.
      await cluster.servers.kill('n3');
      await cluster.run('raftctl', ['remove', 'n3', '--yes']);
      for (const type of ['pem', 'key']) renameSync(cluster.tlsFile(`n3.${type}`), cluster.tlsFile(`revoked.${type}`));
      await cluster.certify('n3');
      await bringBack(cluster, 'n3');
      rmSync(path.join(cluster.folder, 'n3-former'), { recursive: true });
    },
    check: {
      title: 'accepts the new certificate of the returned name, and refuses the old one',
      async run(cluster) {
        const readAs = (name: string): Promise<string> =>
          cluster.run('kvs', [
            'get',
            'first',
            '--tls-cert',
            cluster.tlsFile(`${name}.pem`),
            '--tls-key',
            cluster.tlsFile(`${name}.key`),
          ]);
        assert.match(await readAs('n3'), /two/);
        await assert.rejects(readAs('revoked'), /the certificate of n3 is revoked/);
      },
    },
  };
}

/** A cluster that was created from a snapshot of etcd. */
function imported(name: string, service: Service): Scenario {
  return {
    name,
    service,
    async arrange(cluster) {
      await cluster.stop();
      for (const { id } of cluster.servers.nodes) cluster.servers.wipe(id);
      await service.start(cluster, { restore: await saveEtcdSnapshot(cluster) });
    },
    check: { title: "has etcd's lease, passwords and permissions", run: checkEtcdImport },
  };
}

/** One node that was killed and restarted. */
function restarted(name: string, service: Service): Scenario {
  return {
    name,
    service,
    size: 1,
    async arrange(cluster) {
      await cluster.stop();
      await service.start(cluster);
    },
  };
}

export const SCENARIOS: readonly Scenario[] = [
  recovered('recovered-kvs', serviceNamed('kvs')),
  recovered('recovered-lock', serviceNamed('lock-tokens')),
  returned('returned-kvs', serviceNamed('kvs')),
  imported('imported-kvs', serviceNamed('kvs')),
  ...CLUSTER_SCENARIOS,
  ...TALLY_SCENARIOS,
  restarted('dev', ledger('dev')),
  restarted('dev-sqlite', ledger('dev', 'sqlite')),
  {
    ...restarted('starter', starter),
    install: installStarter,
    check: {
      title: 'passes its type check and its tests',
      async run(cluster) {
        assert.match(await inStarter(cluster, 'NO_COLOR=1 npm test'), /Tests +\d+ passed/);
      },
    },
  },
];
