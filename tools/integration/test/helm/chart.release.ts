// The chart under a real helm and control plane, with its pods as processes. `npm run soak -- --only helm` runs it.
import { createHash, randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { RaftError } from '@lolraft/raft-core';
import { makeDataFolder, privateLoopback, quickProgram, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import type { PersistentVolumeClaimList, Pod } from 'kubernetes-types/core/v1.js';
import { after, afterEach, before, describe, it } from 'mocha';
import { KINDS, type KindName, SHARDS, type Store } from '../runbooks/kinds.js';
import { ControlPlane, send } from './control-plane.js';
import { resolvePods } from './pod-dns.js';
import { dataOf, type PodDeps, type PodProcess } from './pod-process.js';
import { isReady, PodRunner } from './pod-runner.js';

const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));
const CHART = `${ROOT}deploy/helm/lol`;
const APP = ['node', await quickProgram(new URL('app-main.js', import.meta.url))];
const IMAGES: readonly (readonly [KindName, values: object, command: readonly string[]])[] = [
  ['kvs', {}, ['kvs', 'serve']],
  ['kvs with shards', { shards: SHARDS }, ['kvs', 'serve']],
  ['lock', { kind: 'lock' }, ['lock', 'serve']],
  ['app', { kind: 'app', image: 'tally:1', ports: { web: 8080 } }, APP],
  ['app with shards', { kind: 'app', image: 'tally:1', shards: true }, [...APP, '--shards']],
];
/** The letter is the zone. Most are in one zone, so that anti-affinity alone does not spread pods over zones. */
const MACHINES = ['a1', 'a2', 'a3', 'a4', 'a5', 'b1', 'b2', 'c1'];
const TOKEN = `lol_client_${randomBytes(32).toString('base64url')}`;
const ACCESS = `token client admin never sha256:${createHash('sha256').update(TOKEN).digest('hex')}`;

const failureOf = (promise: Promise<unknown>): Promise<string> => promise.then(() => 'no failure', String);

async function addMachinesAndDisks(plane: ControlPlane): Promise<void> {
  for (const name of MACHINES) {
    const labels = { 'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': name[0] };
    const capacity = { cpu: '64', memory: '256Gi', pods: '100' };
    await plane.api('POST', 'nodes', { metadata: { name, labels }, status: { capacity } });
  }
  for (let i = 0; i < 12 * IMAGES.length; i++) {
    const hostPath = { path: `${plane.folder}/disk-${i}` };
    const spec = { capacity: { storage: '10Gi' }, accessModes: ['ReadWriteOnce'], hostPath };
    await plane.api('POST', 'persistentvolumes', { metadata: { name: `disk-${i}` }, spec });
  }
}

describe('the Helm chart', function () {
  this.timeout(600_000);
  let plane: ControlPlane;
  let stopPlane: (() => Promise<void>) | undefined;

  before(async function () {
    if (process.env['LOL_HELM'] === undefined) this.skip();
    plane = new ControlPlane(makeDataFolder(undefined, 'helm').path);
    stopPlane = () => plane.stop();
    await plane.start();
    await addMachinesAndDisks(plane);
    mkdirSync(`${plane.folder}/bin`);
    for (const name of ['kvs', 'lock', 'raftctl'])
      symlinkSync(`${ROOT}apps/${name}/bin/${name}.cjs`, `${plane.folder}/bin/${name}`);
  });
  after(() => stopPlane?.());

  it('passes lint, and refuses wrong values', async () => {
    await plane.run('helm', 'lint', '--strict', CHART);
    for (const [values, message] of [
      ['replica=5', 'schema'],
      ['replicas=0', 'schema'],
      ['ports.raft=1', 'schema'],
      ['backup.to=/backups', 'schema'],
      ['backup.keep=0', 'schema'],
      ['replicas=11', 'at most 9'],
      ['kind=app', 'needs an image'],
      ['kind=lock,shards=4', 'has no shards'],
      ['shards=true', 'a number for kvs'],
    ] as const)
      expect(await failureOf(plane.run('helm', 'template', 'db', CHART, '--set', values))).to.include(message);
    expect(await failureOf(plane.run('helm', 'template', 'db', CHART, '--is-upgrade'))).to.include('db-authority');
  });

  it('gives the nodes the option backup, and raftctl too the credentials of the bucket', async () => {
    const to = 's3://backups/db?region=eu&pathStyle=true';
    const render = (values: string): Promise<string> => plane.run('helm', 'template', 'db', CHART, '--set', values);
    const backup = `backup.to=${to},backup.secret=bucket,backup.everyHours=2`;
    for (const kind of ['kvs', 'lock']) {
      const rendered = await render(`kind=${kind},${backup}`);
      for (const [name, value] of Object.entries({ TO: to, EVERY: '7200000ms', KEEP: '7' }))
        expect(rendered).to.include(`{ name: ${kind.toUpperCase()}_BACKUP_${name}, value: "${value}" }`);
      for (const workload of ['StatefulSet', 'Deployment'])
        expect(rendered.split('\n---\n').find((each) => each.includes(`\nkind: ${workload}\n`))).to.include(
          'envFrom: [{ secretRef: { name: "bucket" } }]',
        );
    }
    const [, quoted = ''] = /LOL_OPTIONS, value: (".*") \}/.exec(await render(`kind=app,image=a:1,${backup}`)) ?? [];
    const options = JSON.parse((JSON.parse(quoted) as string).replace('$(MEMBERS)', '')) as { backup: unknown };
    expect(options.backup).to.deep.equal({ to, every: 7_200_000, keep: 7 });
    expect(await render('backup=null')).not.to.match(/BACKUP|envFrom/);
  });

  it('is valid with the values of the starter', async () => {
    const rendered = await plane.run('helm', 'template', 'seats', CHART, '--values', `${ROOT}starter/values.yaml`);
    expect(rendered).to.include('containerPort: 3000').and.include('LOGIN_SECRET');
    writeFileSync(`${plane.folder}/starter.yaml`, rendered);
    await plane.run('kubectl', 'apply', '--dry-run=server', '--validate=strict', '-f', `${plane.folder}/starter.yaml`);
  });

  it('is valid with the other choices of its values, and so are the plain manifests', async () => {
    const values = [
      'tls.ca=PEM,spread.machines=preferred,spread.zones=preferred,storage.className=fast,shards=8,replicas=64',
      'podSpec.nodeSelector.disk=ssd,podSpec.serviceAccountName=own,env[0].name=A,env[0].value=b',
      'networkPolicy.from[0].namespaceSelector.matchLabels.team=ops,listenHost=[::]',
      'backup.to=s3://backups/db,backup.secret=bucket',
    ];
    const rendered = await plane.run('helm', 'template', 'db', CHART, '--set', values.join());
    expect(rendered).not.to.include('kind: Secret');
    writeFileSync(`${plane.folder}/rendered.yaml`, rendered);
    const apply = ['apply', '--dry-run=server', '--validate=strict', '--server-side'];
    await plane.run('kubectl', ...apply, '-f', `${plane.folder}/rendered.yaml`);
    for (const app of ['kvs', 'lock'])
      await plane.run('kubectl', ...apply, '-k', `${ROOT}apps/${app}/deploy/kubernetes`);
  });

  for (const [kind, values, command] of IMAGES)
    describe(`for ${kind},`, function () {
      // Each test continues with the cluster of the one before.
      this.bail(true);
      const namespace = kind.replaceAll(' ', '-');
      const domain = `db-peers.${namespace}.svc`;
      const { hasShards, open } = KINDS[kind];
      const written: number[] = [];
      let deps: PodDeps;
      let runner: PodRunner;
      let restoreDns: () => void;
      let store: Store | undefined;
      let load: Promise<unknown> | undefined;
      let isWriting = true;
      let ca = '';

      const helm = (...args: string[]) => plane.run('helm', ...args, '-n', namespace);
      const kubectl = (...args: string[]) => plane.run('kubectl', ...args, '-n', namespace);
      const upgrade = (set: string) => helm('upgrade', 'db', CHART, '--reuse-values', '--set', set);
      const podsOf = (component: string): Pod[] =>
        runner.pods.filter(({ metadata }) => metadata?.labels?.['app.kubernetes.io/component'] === component);
      const processOf = (pod: Pod | undefined) => runner.processes.get(pod?.metadata?.uid ?? '');
      const node = (i: number) => processOf(podsOf('node')[i]) as PodProcess;
      const pids = () => [0, 1, 2].map((i) => node(i).server?.pid);
      const admin = async (line: string): Promise<string> =>
        (await until(() => processOf(podsOf('admin').find(isReady)), 'the admin pod runs')).exec(line.split(' '));
      const volumes = async (): Promise<number> => {
        const route = `namespaces/${namespace}/persistentvolumeclaims`;
        const { items } = await plane.api<PersistentVolumeClaimList>('GET', route);
        return items.filter(({ metadata }) => metadata?.deletionTimestamp === undefined).length;
      };

      async function live(count: number): Promise<void> {
        for (let i = 0; i < count; i++) {
          const pod = await until(() => processOf(podsOf('node')[i]), `pod ${i} is scheduled`);
          await until(() => pod.passes(pod.container.livenessProbe), `pod ${i} is live`);
        }
      }

      async function healthy(count: number): Promise<void> {
        await until(() => podsOf('node').length === count && podsOf('node').every(isReady), `${count} pods are ready`);
        let status = '';
        const passes = async (): Promise<boolean> => {
          status = await admin('raftctl status').catch(
            (error: unknown) => `failed: ${String(error)}${(error as { stdout: string }).stdout}`,
          );
          return !status.startsWith('failed');
        };
        await until(passes, () => `the status is healthy; ${status}`);
        expect(new Set(status.match(/\bdb-\d\b/g)).size, status).to.equal(count);
        const machines = podsOf('node').map(({ spec }) => spec?.nodeName ?? '');
        expect(new Set(machines).size).to.equal(count);
        expect(new Set(machines.map((name) => name[0])).size).to.equal(3);
      }

      async function grow(): Promise<void> {
        await upgrade('replicas=5');
        await live(5);
        if (!hasShards) expect(await node(4).passes(node(4).container.readinessProbe)).to.equal(false);
        await admin('/etc/lol/resize 5');
        await healthy(5);
        // So that the next shrinking has replicas to move, or a leader to replace.
        await admin(hasShards ? 'raftctl shards apply --yes' : 'raftctl transfer db-4');
      }

      async function write(to: Store): Promise<void> {
        for (let n = 1; isWriting; n++) {
          await sleep(300);
          await to.write(n).catch((error: unknown) => {
            // The lock client leaves it to the caller to repeat a change of quotas whose response is lost.
            if (kind === 'lock' && error instanceof RaftError && error.outcome === 'unknown') return to.write(n);
            throw error;
          });
          written.push(n);
        }
      }

      before(async () => {
        const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
        await plane.api('POST', 'namespaces', { metadata: { name: namespace, labels } });
        const network = privateLoopback().replace(/\.\d+$/, '');
        deps = { plane, namespace, network, domain, bin: `${plane.folder}/bin`, command };
        runner = new PodRunner(deps);
        restoreDns = resolvePods(network, domain);
      });
      afterEach(function () {
        if (this.currentTest?.state === 'failed')
          for (const { name, server } of runner.processes.values()) console.log(name, server?.logTail(8).join('\n'));
        expect(runner.errors.map(String)).to.deep.equal([]);
      });
      after(async () => {
        isWriting = false;
        await store?.close();
        await runner.close();
        restoreDns();
      });

      it('waits for init, which only the admin pod may send', async () => {
        const file = `${plane.folder}/values.json`;
        writeFileSync(file, JSON.stringify({ ...values, access: [ACCESS], stopWaitSeconds: 20 }));
        await helm('install', 'db', CHART, '-f', file);
        await live(3);
        expect(await failureOf(node(0).exec(['raftctl', 'init']))).to.include('may only read');
        expect(await node(0).passes(node(0).container.readinessProbe)).to.equal(false);
        await admin('raftctl init');
        await healthy(3);
        const keys = await dataOf(deps, 'secrets', 'db-nodes');
        expect(readdirSync(`${node(1).root}/run/lol`)).to.have.members(['node.key', 'node.pem', 'node.token']);
        expect(readFileSync(`${node(1).root}/run/lol/node.key`, 'utf8')).to.equal(keys['db-1.key']);
        expect(JSON.stringify(runner.pods)).not.to.include('db-authority');
      });

      it('serves only clients with a token', async () => {
        ca = (await dataOf(deps, 'configmaps', 'db'))['ca.pem'] ?? '';
        const endpoints = [`wss://db-0.${domain}:7001`];
        const connection = () => ({ transport: new WsClientTransport({ tls: { ca } }), endpoints });
        const anonymous = open(connection());
        expect(await failureOf(anonymous.write(0).finally(() => anonymous.close()))).to.include('no token');
        store = open({ ...connection(), credential: TOKEN, timeout: 60_000 });
        load = write(store).catch((error: unknown) => runner.errors.push(error));
        await until(() => written.length > 0, 'a write has succeeded');
      });

      it('goes to 5 pods, to 3 and to 5, and restarts no other pod', async () => {
        const first = pids();
        await grow();
        await upgrade('replicas=3');
        await healthy(3);
        expect(await volumes()).to.equal(3);
        expect((await dataOf(deps, 'configmaps', 'db'))['access']).not.to.include('pod-3');
        await grow();
        expect(pids()).to.deep.equal(first);
        expect((await dataOf(deps, 'configmaps', 'db'))['ca.pem']).to.equal(ca);
      });

      if (kind === 'lock')
        it('forwards HTTP requests to a leader that came later', async () => {
          const options = { method: 'POST', ca, headers: { authorization: `Bearer ${TOKEN}` } };
          const session = JSON.stringify({ session: randomBytes(16).toString('hex'), ttl: 30_000 });
          const reply = await send(`https://db-0.${domain}:9464/v1/namespaces/default/sessions`, options, session);
          expect(reply.status, reply.body).to.be.below(300);
        });

      if (kind.startsWith('app'))
        it('lets a new node write', async () => {
          const token = readFileSync(`${node(3).root}/run/lol/node.token`, 'utf8');
          const line = ['raftctl', 'status', '--token', token];
          await until(async () => (await failureOf(node(3).exec(line))) === 'no failure', 'all nodes know its token');
          node(3).server?.kill('SIGUSR2');
          await until(() => node(3).server?.logTail(5).includes('has written'), 'the node has written');
        });

      if (kind.startsWith('kvs'))
        it('keeps all pods and volumes if the first three would have no majority', async () => {
          for (const i of [1, 2]) node(i).server?.pause();
          await until(() => !podsOf('node').slice(1, 3).some(isReady), 'two pods are not ready');
          const failure = await failureOf(upgrade('replicas=3,resizeSeconds=10'));
          for (const i of [1, 2]) node(i).server?.resume();
          expect(failure).to.include('db-shrink');
          expect(await volumes()).to.equal(5);
          await healthy(5);
        });

      it('shrinks by a rollback too', async () => {
        await helm('rollback', 'db', '3');
        await healthy(3);
        expect(await volumes()).to.equal(3);
      });

      it('heals a pod that has lost its volume', async () => {
        const old = node(0);
        await kubectl('delete', 'pvc/data-db-0', 'pod/db-0');
        await until(() => node(0) !== old, 'the pod is gone');
        await healthy(3);
      });

      it('replaces one pod at a time, each after can-stop', async () => {
        runner.hookResults.length = 0;
        await upgrade('image=next:2');
        await kubectl('rollout', 'status', 'statefulset/db', '--timeout=5m');
        await healthy(3);
        expect(runner.hookResults).to.deep.equal(['passed', 'passed', 'passed']);
      });

      it('allows one eviction at a time, and has every write', async () => {
        const evict = async (name: string): Promise<number> => {
          const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
          return (await plane.request('POST', `/api/v1/namespaces/${namespace}/pods/${name}/eviction`, eviction))
            .status;
        };
        isWriting = false;
        await load;
        for (const n of written) expect(await store?.has(n), `write ${n}`).to.equal(true);
        console.log(`      ${kind}: ${written.length} writes, none lost`);
        expect([await evict('db-1'), await evict('db-2')]).to.deep.equal([201, 429]);
      });

      it('uninstalls while no pod can stop safely, and keeps the volumes and the authority', async () => {
        await helm('uninstall', 'db');
        await until(() => runner.pods.length === 0, 'all pods are gone');
        expect(await volumes()).to.equal(3);
        expect((await dataOf(deps, 'secrets', 'db-authority'))['tls.crt']).to.equal(ca);
      });
    });
});
