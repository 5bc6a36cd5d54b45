import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { APPS } from './support/apps.js';
import { parseStrictly, problemsOf, type Resource } from './support/kubernetes.js';

interface Container {
  readonly name: string;
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly resources: Readonly<Record<'requests' | 'limits', { readonly memory: string }>>;
  readonly lifecycle: { readonly preStop: { readonly exec: { readonly command: readonly string[] } } };
  readonly startupProbe: Probe;
  readonly livenessProbe: Probe;
  readonly readinessProbe: Probe;
}
interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string };
}
interface StatefulSpec {
  readonly serviceName: string;
  readonly replicas: number;
  readonly podManagementPolicy: string;
  readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
  readonly template: {
    readonly metadata: { readonly labels: Readonly<Record<string, string>> };
    readonly spec: {
      readonly terminationGracePeriodSeconds: number;
      readonly nodeSelector: Readonly<Record<string, string>>;
      readonly containers: readonly [Container];
    };
  };
}

for (const app of APPS)
  describe(`the Kubernetes files of ${app.name}`, () => {
    const { name: ours } = app;
    const kustomization = parseStrictly(app.file('kubernetes/kustomization.yaml'))[0] as {
      readonly resources: readonly string[];
    };
    const resources = kustomization.resources.flatMap(
      (name) => parseStrictly(app.file(`kubernetes/${name}`)) as Resource[],
    );
    const find = (kind: string, name: string): Resource => {
      const found = resources.find((each) => each.kind === kind && each.metadata.name === name);
      if (found === undefined) throw new Error(`there is no ${kind} ${name}`);
      return found;
    };
    const spec = find('StatefulSet', ours)['spec'] as StatefulSpec;
    const [container] = spec.template.spec.containers;

    it('are all in the kustomization, which builds with kubectl if that is installed', function () {
      const files = readdirSync(`${app.folder}kubernetes`).filter((name) => name !== 'kustomization.yaml');
      expect(kustomization.resources).to.have.members(files);
      const built = spawnSync('kubectl', ['kustomize', `${app.folder}kubernetes`], { encoding: 'utf8' });
      if (built.error !== undefined) return;
      expect(built.stderr).to.equal('');
      expect(parseStrictly(built.stdout)).to.have.length(resources.length);
    });

    it('have only fields of the published API, with values of their types', function () {
      expect(problemsOf(resources)).to.deep.equal([]);
      // The same check must reject these files, each of which is wrong in one way.
      const wrong = [
        ['podManagementPolicy:', 'podManagmentPolicy:', /known properties.*podManagmentPolicy/],
        ['readinessProbe:', 'readynessProbe:', /known properties.*readynessProbe/],
        ['periodSeconds: 10', 'periodSecond: 10', /known properties.*periodSecond\b/],
        ['runAsNonRoot: true', 'runAsNonRoot: "yes"', /not assignable to type 'boolean/],
        ['replicas: 3', 'replicas: three', /not assignable to type 'number/],
        [`serviceName: ${ours}-peers`, '', /'serviceName'/],
      ] as const;
      const text = app.file('kubernetes/statefulset.yaml');
      const problems = problemsOf(wrong.flatMap(([from, to]) => parseStrictly(text.replace(from, to)) as Resource[]));
      expect(problems).to.have.length(wrong.length);
      for (const [i, [, to, pattern]] of wrong.entries()) expect(problems[i], to).to.match(pattern);
      expect(() => parseStrictly('a: 1\na: 2\n')).to.throw(/unique/);
    });

    it('give each pod valid serve settings and the right members', () => {
      const { data } = find('ConfigMap', ours) as unknown as { readonly data: Readonly<Record<string, string>> };
      expect(container.env.map(({ name }) => name)).to.deep.equal([
        'NAMESPACE',
        app.variable('MEMBERS'),
        ...(ours === 'lock' ? [app.variable('HTTP_MEMBERS'), 'NODE_OPTIONS'] : []),
        app.variable('ID'),
      ]);
      // Expand references to earlier variables, as Kubernetes does.
      const own = container.env.flatMap(({ name, value }) =>
        value === undefined ? [] : [[name, value.replaceAll('$(NAMESPACE)', 'prod')]],
      );
      const pods = Array.from({ length: spec.replicas }, (_, i) => `${ours}-${i}`);
      const hook = `raftctl can-stop $${app.variable('ID')} --wait --timeout 60s`;
      expect(container.lifecycle.preStop.exec.command).to.deep.equal(['sh', '-c', hook]);
      for (const pod of pods) {
        const variables = {
          ...data,
          ...(Object.fromEntries(own) as Record<string, string>),
          [app.variable('ID')]: pod,
          [app.variable('DATA_DIR')]: '/data',
        };
        expect(app.checkConfig(variables)).to.equal(0);
        const { bootstrap, members, drainDelay, shutdownTimeout, advertise, httpMembers } = app.settings(variables);
        expect(bootstrap).to.equal('manual');
        expect(members.map(({ id }) => id)).to.deep.equal(pods);
        expect(members.map(({ address }) => address)).to.deep.equal(
          pods.map((id) => `ws://${id}.${spec.serviceName}.prod.svc:7001`),
        );
        expect(advertise).to.equal(`ws://${pod}.${spec.serviceName}.prod.svc:7001`);
        // Lock service only: the URLs to which a node redirects HTTP clients.
        for (const [id, url] of httpMembers ?? [])
          expect(url).to.equal(`http://${id}.${spec.serviceName}.prod.svc:9464`);
        if (ours === 'lock') expect(httpMembers).to.have.all.keys(...pods);
        expect(spec.template.spec.terminationGracePeriodSeconds * 1000).to.be.above(60_000 + shutdownTimeout);
        expect(shutdownTimeout).to.be.above(drainDelay);
      }
    });

    // kvs keeps its state outside of the heap, and takes its quota from the limit.
    if (app.name === 'kvs')
      it('request all the memory that the default quota counts on', () => {
        expect(container.resources.requests.memory).to.equal(container.resources.limits.memory);
      });
    else
      it('give the heap most of the container’s memory, and leave some for off-heap use', () => {
        const options = container.env.find(({ name }) => name === 'NODE_OPTIONS')?.value ?? '';
        const [, gibibytes] = /^(\d+)Gi$/.exec(container.resources.limits.memory) ?? [];
        const limit = Number(gibibytes) * 1024 ** 3;
        // Let Node report the resulting limit.
        const script = 'process.stdout.write(String(v8.getHeapStatistics().heap_size_limit))';
        const { stdout } = spawnSync(process.execPath, ['-e', script], {
          encoding: 'utf8',
          env: { ...process.env, NODE_OPTIONS: options },
        });
        expect(Number(stdout) / limit).to.be.within(0.7, 0.8);
      });

    it('admit only the nodes and labelled clients, because the nodes are insecure', () => {
      const from = [spec.selector, { matchLabels: { [`${ours}-client`]: 'true' } }];
      expect(find('NetworkPolicy', ours)['spec']).to.deep.equal({
        podSelector: spec.selector,
        policyTypes: ['Ingress'],
        ingress: [{ from: from.map((podSelector) => ({ podSelector })) }],
      });
    });

    it('run on any processor', () => {
      expect(spec.template.spec.nodeSelector).to.equal(undefined);
    });

    it('let the nodes connect before any is ready, and allow one disruption at a time', () => {
      expect(spec.podManagementPolicy).to.equal('Parallel');
      const { clusterIP, publishNotReadyAddresses } = find('Service', spec.serviceName)['spec'] as Record<
        string,
        unknown
      >;
      expect([clusterIP, publishNotReadyAddresses]).to.deep.equal(['None', true]);
      const budget = find('PodDisruptionBudget', ours)['spec'] as Record<string, unknown>;
      expect(budget).to.deep.equal({ maxUnavailable: 1, selector: spec.selector });
    });

    it('probe existing paths and ports, and select the pods', () => {
      expect(container.startupProbe.httpGet.path).to.equal('/livez');
      expect(container.livenessProbe.httpGet.path).to.equal('/livez');
      expect(container.readinessProbe.httpGet.path).to.equal('/readyz');
      const ports = container.ports.map(({ name }) => name);
      for (const { httpGet } of [container.startupProbe, container.livenessProbe, container.readinessProbe])
        expect(ports).to.include(httpGet.port);
      const { labels } = spec.template.metadata;
      expect(labels).to.include(spec.selector.matchLabels);
      for (const name of [ours, `${ours}-peers`]) {
        const service = find('Service', name)['spec'] as {
          readonly selector: object;
          readonly ports: readonly { readonly targetPort: string }[];
        };
        expect(labels).to.include(service.selector);
        for (const { targetPort } of service.ports) expect(ports).to.include(targetPort);
      }
    });
  });
