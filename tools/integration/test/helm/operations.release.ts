// What docs/reference/chart.md describes, with pods as processes. `npm run soak -- --only helm` runs it.
import { execFile } from 'node:child_process';
import { randomUUID, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { promisify } from 'node:util';
import { CreateBucketCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { clientConfig, S3_ENDPOINT } from '../archive/locations.js';
import { send } from './control-plane.js';
import { CHART, failureOf, ROOT, useControlPlane, useRelease } from './fixture.js';

/** The commit of version 0.3.0. */
const RELEASED = '5959b355';
const RADOSGW = `${ROOT}packages/snapshot-s3/test/support/radosgw.sh`;

const run = async (program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args)).stdout;

describe('a cluster of the Helm chart', function () {
  this.timeout(600_000);
  // Each test continues with the cluster of the one before.
  this.bail(true);
  const planeOf = useControlPlane();

  describe('of the last release', () => {
    const release = useRelease(planeOf, 'kvs', 'released');
    const { domain, helm, kubectl, upgrade, admin, live, healthy, pids, data } = release;
    const at = (name: string): string => `${planeOf().folder}/own/${name}`;
    const cert = (...args: string[]) => run(`${planeOf().folder}/bin/raftctl`, 'cert', ...args, '--dir', at(''));
    /** The authority of the chart, and another one. */
    let ca = '';

    async function certificateOf(pod: number): Promise<X509Certificate> {
      const socket = connect({ host: `db-${pod}.${domain}`, port: 7001, ca });
      await once(socket, 'secureConnect');
      const certificate = new X509Certificate(socket.getPeerCertificate().raw);
      socket.destroy();
      return certificate;
    }

    /** Writes the Secret as cert-manager does. */
    async function issue(method: 'POST' | 'PATCH', pods: number): Promise<void> {
      const names = Array.from({ length: pods }, (_, i) => `db-${i}.${domain}`);
      await cert('create-node', 'all', '--host', ...names, 'db.released.svc');
      const read = (name: string): string => readFileSync(at(name), 'utf8');
      await planeOf().api(method, `namespaces/released/secrets${method === 'POST' ? '' : '/db-tls'}`, {
        metadata: { name: 'db-tls' },
        type: 'kubernetes.io/tls',
        stringData: { 'tls.crt': read('all.pem'), 'tls.key': read('all.key'), 'ca.crt': read('ca.pem') },
      });
    }

    async function rolledOut(): Promise<void> {
      for (const name of ['statefulset/db', 'deploy/db-admin'])
        await kubectl('rollout', 'status', name, '--timeout=5m');
      await healthy(3);
    }

    it('keeps its values, authority and tokens over an upgrade, and gets the usual names', async () => {
      mkdirSync(at(''));
      await run('git', '-C', ROOT, 'archive', '--prefix=lol/', '-o', at('lol.tgz'), `${RELEASED}:deploy/helm/lol`);
      await release.install({ networkPolicy: { from: [{ podSelector: {} }] } }, at('lol.tgz'));
      await live(3);
      await admin('raftctl init');
      await healthy(3);
      await cert('create-ca');
      ca = `${(await data('configmaps', 'db'))['ca.pem']}${readFileSync(at('ca.pem'), 'utf8')}`;
      await release.startWrites(ca);
      const kept = async (): Promise<unknown> => [
        await data('secrets', 'db-authority'),
        (await data('configmaps', 'db'))['access'],
        await kubectl('get', 'networkpolicy/db', '-o', 'jsonpath={.spec}'),
      ];
      const first = await kept();
      await helm('upgrade', 'db', CHART, '--reuse-values', '--dry-run=server');
      await upgrade('tls.names={db.example,192.0.2.1}');
      await rolledOut();
      expect(await kept()).to.deep.equal(first);
      const names = ['db', 'db.released', 'db.released.svc', 'db.released.svc.cluster.local', 'db.example'];
      expect((await certificateOf(0)).subjectAltName?.split(', ')).to.include.members([
        ...names.map((name) => `DNS:${name}`),
        'IP Address:192.0.2.1',
      ]);
    });

    it('moves to a TLS Secret of another authority', async () => {
      const move = () =>
        helm('upgrade', 'db', CHART, '--reuse-values', '--set-json', 'tls.secret="db-tls",tls.names=[]');
      await issue('POST', 4);
      expect(await failureOf(move())).to.include('put both into tls.trust');
      await upgrade(`tls.trust=${ca}`);
      const trusts = (i: number): boolean => readFileSync(`${release.node(i).root}/etc/lol/ca.pem`, 'utf8') === ca;
      await until(() => [0, 1, 2].every(trusts), 'all pods have both authorities');
      await move();
      await rolledOut();
      await upgrade('tls.trust=');
      await rolledOut();
      expect((await data('configmaps', 'db'))['ca.pem']).to.equal(readFileSync(at('ca.pem'), 'utf8'));
      expect(await admin('ls /run/tls')).to.equal('ca.crt\n');
    });

    it('follows a renewal without a restart, and shrinks only if that revokes no certificate in use', async () => {
      const first = pids();
      await upgrade('replicas=4');
      await live(4);
      await admin('/etc/lol/resize 4');
      await healthy(4);
      expect(await failureOf(upgrade('replicas=3'))).to.include('db-shrink');
      const hook = [...release.runner().processes.values()].at(-1);
      expect(hook?.server?.logTail(5).join()).to.include('would revoke the certificate of db-0');
      await issue('PATCH', 3);
      const { serialNumber } = new X509Certificate(readFileSync(at('all.pem')));
      for (const i of [0, 1, 2])
        await until(async () => (await certificateOf(i)).serialNumber === serialNumber, `pod ${i} has reloaded`);
      await upgrade('replicas=3');
      await healthy(3);
      await release.node(1).exec(['raftctl', 'status']);
      expect(pids()).to.deep.equal(first);
      await release.checkWrites();
    });

    it('can be scraped as its PodMonitor says while it has no majority, and recovers', async () => {
      await release.loseMajority();
      const values = 'podMonitor.enabled=true,tls.secret=db-tls';
      const monitor = await helm('template', 'db', CHART, '--set', values, '-s', 'templates/monitor.yaml');
      const [, servername = '', name = '', key = ''] =
        /serverName: (\S+).*name: "(\S+)", key: (\S+)/s.exec(monitor) ?? [];
      const options = { servername, ca: (await data('secrets', name))[key] };
      expect((await send(`https://db-1.${domain}:9464/readyz`, options)).status).to.equal(503);
      expect((await send(`https://db-1.${domain}:9464/metrics`, options)).status).to.equal(200);
      await admin('raftctl recover --host db-1 --host db-2 --keep-members --yes-i-know');
      await healthy(3);
      await release.checkWrites();
    });
  });

  describe('with a real S3 server', () => {
    let endpoint = S3_ENDPOINT;
    let s3: S3Client | undefined;
    before(async () => {
      endpoint ||= (await run(RADOSGW, 'start', `${planeOf().folder}/ceph`)).trim();
      s3 = new S3Client(clientConfig(endpoint));
    });
    after(async () => {
      s3?.destroy();
      if (endpoint !== S3_ENDPOINT) await run(RADOSGW, 'stop', `${planeOf().folder}/ceph`);
    });

    for (const kind of ['kvs', 'app'] as const)
      describe(`for ${kind},`, () => {
        const release = useRelease(planeOf, kind);
        const { helm, kubectl, upgrade, admin, node, live, healthy } = release;
        const Bucket = `lol-${randomUUID()}`;
        const archive = (): string => `s3://${Bucket}/db?endpoint=${endpoint}`;
        const objects = async (): Promise<unknown> => (await s3?.send(new ListObjectsV2Command({ Bucket })))?.Contents;

        async function install(replicas: number, drill: boolean, init: string): Promise<void> {
          await release.install({ replicas, drill, stopWaitSeconds: 2, backup: { to: archive(), secret: 'bucket' } });
          await live(replicas);
          await admin(init);
          await healthy(replicas);
        }

        async function destroy(): Promise<void> {
          await helm('uninstall', 'db');
          await kubectl('delete', 'pvc', '-l', 'app.kubernetes.io/instance=db');
          await until(() => release.runner().pods.length === 0, 'all pods are gone');
        }

        async function hasAllWrites(): Promise<void> {
          await release.connect();
          await release.checkWrites();
        }

        it('grows from one pod, and archives with only an endpoint and two keys', async () => {
          await s3?.send(new CreateBucketCommand({ Bucket }));
          const { accessKeyId, secretAccessKey } = clientConfig(endpoint).credentials;
          const stringData = { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey };
          await planeOf().api('POST', `namespaces/${kind}/secrets`, { metadata: { name: 'bucket' }, stringData });
          await install(1, false, 'raftctl init');
          await release.startWrites();
          await upgrade('replicas=3');
          await live(3);
          await admin('/etc/lol/resize 3');
          await kubectl('rollout', 'status', 'statefulset/db', '--timeout=5m');
          await healthy(3);
          await release.checkWrites();
          await (await release.connect()).write(987_654);
          const log = () => admin(`raftctl archive log ${archive()}`);
          await until(async () => (await log()).includes('/987654'), 'the archive has the last write');
          await admin(`raftctl archive verify ${archive()}`);
          await destroy();
        });

        it('restores in a drill on one pod, which leaves the bucket as it is', async () => {
          const first = await objects();
          await install(1, true, `raftctl init --from ${archive()}`);
          await hasAllWrites();
          await destroy();
          expect(await objects()).to.deep.equal(first);
        });

        it('restores after the loss of all volumes', async () => {
          await install(3, false, `raftctl init --from ${archive()}`);
          await hasAllWrites();
        });

        if (kind === 'kvs')
          it('runs offline commands on one volume, while the other pods serve', async () => {
            const pidsOfOthers = () => [0, 2].map((i) => node(i).server?.pid);
            const [others, old] = [pidsOfOthers(), node(1)];
            await upgrade('maintenance=true');
            await kubectl('delete', 'pod/db-1');
            await until(
              () =>
                release.podsOf('node')[1]?.metadata?.name === 'db-1' &&
                node(1) !== old &&
                release.podsOf('node')[1]?.status?.phase === 'Running',
              'the new pod runs',
            );
            await node(1).exec(['raftctl', 'log', 'verify', '/data']);
            await node(1).exec(['raftctl', 'recover', '/data', '--into', '/tmp/new', '--yes-i-know']);
            await upgrade('maintenance=false');
            await healthy(3);
            expect(pidsOfOthers()).to.deep.equal(others);
          });
      });
  });
});
