// Mocha hooks for a control plane, and for a release of the chart in it.
import { createHash, randomBytes } from 'node:crypto';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { RaftError } from '@lolraft/raft-core';
import { makeDataFolder, privateLoopback, quickProgram, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import type { PersistentVolumeClaimList, Pod } from 'kubernetes-types/core/v1.js';
import { after, afterEach, before } from 'mocha';
import { KINDS, SHARDS, type Store } from '../runbooks/kinds.js';
import { ControlPlane } from './control-plane.js';
import { resolvePods } from './pod-dns.js';
import { dataOf, type PodDeps, type PodProcess } from './pod-process.js';
import { isReady, PodRunner } from './pod-runner.js';

export const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));
export const CHART = `${ROOT}deploy/helm/lol`;
const APP = ['node', await quickProgram(new URL('app-main.js', import.meta.url))];
export const IMAGES = {
  kvs: { values: {}, command: ['kvs', 'serve'] },
  'kvs with shards': { values: { shards: SHARDS }, command: ['kvs', 'serve'] },
  lock: { values: { kind: 'lock' }, command: ['lock', 'serve'] },
  app: { values: { kind: 'app', image: 'tally:1', ports: { web: 8080 } }, command: APP },
  'app with shards': { values: { kind: 'app', image: 'tally:1', shards: true }, command: [...APP, '--shards'] },
};
export type ImageName = keyof typeof IMAGES;
/** The letter is the zone. Most are in one zone, so that anti-affinity alone does not spread pods over zones. */
const MACHINES = ['a1', 'a2', 'a3', 'a4', 'a5', 'b1', 'b2', 'c1'];
export const TOKEN = `lol_client_${randomBytes(32).toString('base64url')}`;
const ACCESS = `token client admin never sha256:${createHash('sha256').update(TOKEN).digest('hex')}`;

export const failureOf = (promise: Promise<unknown>): Promise<string> => promise.then(() => 'no failure', String);

async function addMachinesAndDisks(plane: ControlPlane): Promise<void> {
  for (const name of MACHINES) {
    const labels = { 'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': name[0] };
    const capacity = { cpu: '64', memory: '256Gi', pods: '100' };
    await plane.api('POST', 'nodes', { metadata: { name, labels }, status: { capacity } });
  }
  for (let i = 0; i < 12 * Object.keys(IMAGES).length; i++) {
    const hostPath = { path: `${plane.folder}/disk-${i}` };
    const spec = { capacity: { storage: '10Gi' }, accessModes: ['ReadWriteOnce'], hostPath };
    await plane.api('POST', 'persistentvolumes', { metadata: { name: `disk-${i}` }, spec });
  }
}

/** Skips the suite unless `LOL_HELM` is set. */
export function useControlPlane(): () => ControlPlane {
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
  return () => plane;
}

/** A namespace for the release `db`, whose pods run as processes. */
export function useRelease(planeOf: () => ControlPlane, kind: ImageName, namespace = kind.replaceAll(' ', '-')) {
  const domain = `db-peers.${namespace}.svc`;
  const { values, command } = IMAGES[kind];
  let plane: ControlPlane;
  const written: number[] = [];
  let deps: PodDeps;
  let runner: PodRunner;
  let restoreDns: () => void;
  let store: Store | undefined;
  let load: Promise<unknown> | undefined;
  let isWriting = true;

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
    expect(new Set(machines.map((name) => name[0])).size).to.equal(Math.min(count, 3));
  }

  async function write(to: Store): Promise<void> {
    for (let n = written.length + 1; isWriting; n++) {
      await sleep(300);
      await to.write(n).catch((error: unknown) => {
        // The lock client leaves it to the caller to repeat a change of quotas whose response is lost.
        if (kind === 'lock' && error instanceof RaftError && error.outcome === 'unknown') return to.write(n);
        throw error;
      });
      written.push(n);
    }
  }

  async function install(more: object = {}, chart = CHART): Promise<void> {
    const file = `${plane.folder}/values.json`;
    writeFileSync(file, JSON.stringify({ ...values, access: [ACCESS], stopWaitSeconds: 20, ...more }));
    await helm('install', 'db', chart, '-f', file);
  }

  /** Replaces the client. By default, it trusts the authority in the ConfigMap. */
  async function connect(trusted?: string): Promise<Store> {
    await store?.close();
    const ca = trusted ?? (await dataOf(deps, 'configmaps', 'db'))['ca.pem'] ?? '';
    const connection = { transport: new WsClientTransport({ tls: { ca } }), endpoints: [`wss://db-0.${domain}:7001`] };
    store = KINDS[kind].open({ ...connection, credential: TOKEN, timeout: 60_000 });
    return store;
  }

  /** A write that fails makes the current test fail. */
  async function startWrites(trusted?: string): Promise<void> {
    const { length } = written;
    isWriting = true;
    load = write(await connect(trusted)).catch((error: unknown) => runner.errors.push(error));
    await until(() => written.length > length + 3, 'writes have succeeded');
  }

  /** Ends the writes, and expects each of them. */
  async function checkWrites(): Promise<void> {
    isWriting = false;
    await load;
    for (const n of written) expect(await store?.has(n), `write ${n}`).to.equal(true);
    console.log(`      ${namespace}: ${written.length} writes, none lost`);
  }

  /** The second and third pod fail at once, and return with empty volumes. */
  async function loseMajority(): Promise<void> {
    const old = [node(1), node(2)];
    for (const { server } of old) server?.kill('SIGKILL');
    await kubectl('delete', 'pvc/data-db-1', 'pod/db-1', 'pvc/data-db-2', 'pod/db-2');
    await until(() => podsOf('node').length === 3 && [1, 2].every((i) => !old.includes(node(i))), 'both pods are new');
    await live(3);
  }

  before(async () => {
    plane = planeOf();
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

  return {
    namespace,
    domain,
    helm,
    kubectl,
    install,
    upgrade,
    podsOf,
    node,
    pids,
    admin,
    volumes,
    live,
    healthy,
    connect,
    startWrites,
    checkWrites,
    loseMajority,
    runner: () => runner,
    data: (type: 'configmaps' | 'secrets', name: string) => dataOf(deps, type, name),
  };
}
