// The chart under a real helm and control plane, with its pods as processes. `npm run soak -- --only helm` runs it.
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import type { StatefulSet } from 'kubernetes-types/apps/v1.js';
import type { NetworkPolicy } from 'kubernetes-types/networking/v1.js';
import { before, describe, it } from 'mocha';
import { KINDS } from '../runbooks/kinds.js';
import { blocksOf } from '../support/pages/pages.js';
import { type ControlPlane, send } from './control-plane.js';
import { CHART, failureOf, IMAGES, type ImageName, ROOT, TOKEN, useControlPlane, useRelease } from './fixture.js';
import { isReady } from './pod-runner.js';

describe('the Helm chart', function () {
  this.timeout(600_000);
  const planeOf = useControlPlane();
  let plane: ControlPlane;
  before(() => void (plane = planeOf()));

  it('passes lint, and refuses wrong values', async () => {
    await plane.run('helm', 'lint', '--strict', CHART);
    for (const [values, message] of [
      ['replica=5', 'schema'],
      ['replicas=0', 'schema'],
      ['ports.raft=1', 'schema'],
      ['replicas=2', 'tolerate no failure'],
      ['tls.trust=-----BEGIN CERTIFICATE-----other', 'lacks the authority'],
      ['drill=true,env[0].name=KVS_BACKUP_TO,env[0].value=s3://b/p', 'must not write backups'],
      ['backup.to=backups', 'schema'],
      ['backup.to=/backups', 'extraVolumeMounts'],
      ['options.statusPage=true', 'for an app'],
      ['kind=app,image=a:1,options.bootstrap=auto', 'sets the option bootstrap'],
      ['tls.secret=own,tls.names[0]=db.example', 'into your own'],
      ['tls.names[0]=db-1.db-peers.default.svc', 'must not name a pod'],
      ['networkPolicy.ports.web[0].podSelector.matchLabels.a=b', 'no port web'],
      ['backup.keep=0', 'schema'],
      ['backup.retention=30', 'schema'],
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
    const all = `${backup},backup.retention=30d,backup.prune=false,backup.restoreIfEmpty=true`;
    for (const [name, value] of Object.entries({ RETENTION: '30d', PRUNE: 'false', RESTORE_IF_EMPTY: 'true' }))
      expect(await render(all)).to.include(`{ name: KVS_BACKUP_${name}, value: "${value}" }`);
    expect(await render(`kind=app,image=a:1,${all}`)).to.include('restoreIfEmpty');
    expect(await render(`kind=app,image=a:1,drill=true,${all}`)).not.to.include('restoreIfEmpty');
    expect(await render('backup=null')).not.to.match(/BACKUP|envFrom/);
  });

  it('adds labels, mounts, options and the lists of podSpec to its own, and opens single ports', async () => {
    const caller = { podSelector: { matchLabels: { app: 'ingress' } } };
    const rule = { topologyKey: 'rack', labelSelector: {} };
    const values = {
      ...IMAGES.app.values,
      drill: true,
      options: { statusPage: true },
      backup: { to: '/mnt/backups/db' },
      commonLabels: { team: 'shop' },
      podLabels: { tier: 'data', 'app.kubernetes.io/component': 'other' },
      podAnnotations: { 'prometheus.io/scrape': 'false' },
      serviceAnnotations: { owner: 'shop' },
      extraVolumes: [{ name: 'backups', persistentVolumeClaim: { claimName: 'backups' } }],
      extraVolumeMounts: [{ name: 'backups', mountPath: '/mnt/backups' }],
      networkPolicy: { ports: { web: [caller], http: [] } },
      podSpec: {
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [rule] } },
        topologySpreadConstraints: ['rack', 'topology.kubernetes.io/zone'].map((topologyKey) => ({
          topologyKey,
          maxSkew: 1,
          whenUnsatisfiable: 'DoNotSchedule',
        })),
        volumes: [{ name: 'cache', emptyDir: {} }],
        containers: [{ name: 'sidecar', image: 'sidecar:1' }],
        automountServiceAccountToken: true,
        terminationGracePeriodSeconds: 5,
      },
    };
    const file = `${plane.folder}/merged.yaml`;
    writeFileSync(file, JSON.stringify(values));
    const rendered = await plane.run('helm', 'template', 'db', CHART, '-f', file);
    for (const key of Object.keys(values.podSpec))
      expect(rendered.match(new RegExp(`^ {6}${key}:`, 'gm')), `${key}, once in each pod`).to.have.length(3);
    writeFileSync(file, rendered);
    const applied = await plane.run('kubectl', 'create', '--dry-run=server', '--validate=strict', '-f', file, '-ojson');
    const items = applied.split(/^(?=\{)/m).map((text) => JSON.parse(text) as StatefulSet | NetworkPolicy);
    for (const { kind, metadata } of items) expect(metadata?.labels, kind).to.include(values.commonLabels);
    expect(applied).to.include('"owner": "shop"');

    const { metadata, spec } = (items.find(({ kind }) => kind === 'StatefulSet') as StatefulSet).spec?.template ?? {};
    expect(metadata?.labels).to.include({ team: 'shop', tier: 'data', 'app.kubernetes.io/component': 'node' });
    expect(metadata?.annotations).to.include(values.podAnnotations);
    expect(spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution).to.have.length(2);
    expect(spec?.topologySpreadConstraints).to.have.length(2);
    expect(spec?.volumes?.map(({ name }) => name)).to.include.members(['keys', 'cache', 'backups']);
    expect(spec?.containers.map(({ name }) => name)).to.deep.equal(['node', 'sidecar']);
    expect(spec?.containers[0]?.volumeMounts).to.deep.include.members(values.extraVolumeMounts);
    const options = spec?.containers[0]?.env?.find(({ name }) => name === 'LOL_OPTIONS')?.value ?? '';
    expect(JSON.parse(options.replace('$(MEMBERS)', ''))).to.include({ drill: true, statusPage: true });
    const policy = items.find(({ kind }) => kind === 'NetworkPolicy') as NetworkPolicy;
    expect(policy.spec?.ingress?.slice(1)).to.eql([{ from: [caller], ports: [{ port: 8080, protocol: 'TCP' }] }]);
  });

  it('has the names of the certificate and the scrape job in the reference', async () => {
    const [certificate, job] = blocksOf('docs/reference/chart.md').filter(({ language }) => language === 'yaml chart');
    const rendered = await plane.run('helm', 'template', 'db', CHART, '-n', 'shop', '--set', 'podMonitor.enabled=true');
    const names = new Set(rendered.match(/(?<=wss:\/\/|serverName: )[\w.-]+\.svc/g));
    expect(names.size).to.equal(4);
    for (const name of names) expect(certificate?.text).to.include(`- ${name}\n`);
    const [, port, service, serverName] = /_(\w+)\._tcp\.([\w-]+).*server_name: (\S+)/s.exec(job?.text ?? '') ?? [];
    expect([...names]).to.include(serverName);
    expect(rendered.split('\n---\n').find((each) => each.includes(`\n  name: ${service}\n`)))
      .to.include(`{ name: ${port}, port: 9464 }`)
      .and.include('publishNotReadyAddresses: true');
  });

  it('lets Prometheus scrape no drill, whose end would fire an alert', async () => {
    for (const [monitor, text] of [
      [true, 'kind: PodMonitor'],
      [false, 'prometheus.io/'],
    ] as const) {
      const render = (drill: boolean): Promise<string> =>
        plane.run('helm', 'template', 'db', CHART, '--set', `podMonitor.enabled=${monitor},drill=${drill}`);
      expect(await render(false)).to.include(text);
      expect(await render(true)).not.to.match(/kind: PodMonitor|prometheus\.io\//);
    }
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

  for (const kind of Object.keys(IMAGES) as ImageName[])
    describe(`for ${kind},`, function () {
      // Each test continues with the cluster of the one before.
      this.bail(true);
      const { hasShards, open } = KINDS[kind];
      const release = useRelease(planeOf, kind);
      const { namespace, domain, helm, kubectl, upgrade, podsOf, node, pids, admin, volumes, live, healthy } = release;
      let ca = '';

      async function grow(): Promise<void> {
        await upgrade('replicas=5');
        await live(5);
        if (!hasShards) expect(await node(4).passes(node(4).container.readinessProbe)).to.equal(false);
        await admin('/etc/lol/resize 5');
        await healthy(5);
        // So that the next shrinking has replicas to move, or a leader to replace.
        await admin(hasShards ? 'raftctl shards apply --yes' : 'raftctl transfer db-4');
      }

      it('waits for init, which only the admin pod may send', async () => {
        await release.install();
        await live(3);
        expect(await failureOf(node(0).exec(['raftctl', 'init']))).to.include('may only read');
        expect(await node(0).passes(node(0).container.readinessProbe)).to.equal(false);
        await admin('raftctl init');
        await healthy(3);
        const keys = await release.data('secrets', 'db-nodes');
        expect(readdirSync(`${node(1).root}/run/lol`)).to.have.members(['node.key', 'node.pem', 'node.token']);
        expect(readFileSync(`${node(1).root}/run/lol/node.key`, 'utf8')).to.equal(keys['db-1.key']);
        expect(JSON.stringify(release.runner().pods)).not.to.include('db-authority');
      });

      it('serves only clients with a token', async () => {
        ca = (await release.data('configmaps', 'db'))['ca.pem'] ?? '';
        const endpoints = [`wss://db-0.${domain}:7001`];
        const connection = () => ({ transport: new WsClientTransport({ tls: { ca } }), endpoints });
        const anonymous = open(connection());
        expect(await failureOf(anonymous.write(0).finally(() => anonymous.close()))).to.include('no token');
        await release.startWrites();
      });

      it('goes to 5 pods, to 3 and to 5, and restarts no other pod', async () => {
        const first = pids();
        await grow();
        await upgrade('replicas=3');
        await healthy(3);
        expect(await volumes()).to.equal(3);
        expect((await release.data('configmaps', 'db'))['access']).not.to.include('pod-3');
        await grow();
        expect(pids()).to.deep.equal(first);
        expect((await release.data('configmaps', 'db'))['ca.pem']).to.equal(ca);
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
        release.runner().hookResults.length = 0;
        await upgrade('image=next:2');
        await kubectl('rollout', 'status', 'statefulset/db', '--timeout=5m');
        await healthy(3);
        expect(release.runner().hookResults).to.deep.equal(['passed', 'passed', 'passed']);
      });

      it('allows one eviction at a time, and has every write', async () => {
        const evict = async (name: string): Promise<number> => {
          const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
          return (await plane.request('POST', `/api/v1/namespaces/${namespace}/pods/${name}/eviction`, eviction))
            .status;
        };
        await release.checkWrites();
        await kubectl('wait', 'pdb/db', '--for=jsonpath={.status.disruptionsAllowed}=1', '--timeout=2m');
        const evicted = node(1);
        expect([await evict('db-1'), await evict('db-2')]).to.deep.equal([201, 429]);
        await until(() => node(1) !== evicted, 'the pod is gone');
        await healthy(3);
      });

      it('recovers from the loss of two volumes, with the same certificates', async () => {
        await release.loseMajority();
        await admin('raftctl recover --host db-1 --host db-2 --keep-members --yes-i-know');
        if (hasShards) await admin('/etc/lol/resize 3');
        await healthy(3);
        await release.checkWrites();
      });

      it('uninstalls while no pod can stop safely, and keeps the volumes and the authority', async () => {
        await helm('uninstall', 'db');
        await until(() => release.runner().pods.length === 0, 'all pods are gone');
        expect(await volumes()).to.equal(3);
        expect((await release.data('secrets', 'db-authority'))['tls.crt']).to.equal(ca);
      });
    });
});
