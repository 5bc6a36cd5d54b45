import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  lstatSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { ServerProcess } from '@lolraft/tool-process-kit';
import type { Container, EnvVar, PersistentVolumeClaim, Pod, Probe, Volume } from 'kubernetes-types/core/v1.js';
import { type ControlPlane, send } from './control-plane.js';
import { addressOf } from './pod-dns.js';

export interface PodDeps {
  readonly plane: ControlPlane;
  readonly namespace: string;
  /** See `resolvePods`. */
  readonly network: string;
  readonly domain: string;
  /** What the image has: a folder of programs, and its command. */
  readonly bin: string;
  readonly command: readonly string[];
}

/** The decoded data of a ConfigMap or a Secret. */
export async function dataOf(
  { plane, namespace }: PodDeps,
  kind: 'configmaps' | 'secrets',
  name: string | undefined,
): Promise<Record<string, string>> {
  const { data } = await plane.api<{ data: Record<string, string> }>('GET', `namespaces/${namespace}/${kind}/${name}`);
  return kind === 'secrets' ? Object.fromEntries(Object.entries(data).map(([key, text]) => [key, atob(text)])) : data;
}

/** As a kubelet: each file is a link into `..data`, which is a link that one rename replaces. */
function writeVolume(target: string, files: Record<string, string>, mode: number | undefined): void {
  mkdirSync(target, { recursive: true });
  const previous = existsSync(`${target}/..data`) ? realpathSync(`${target}/..data`) : undefined;
  const folder = mkdtempSync(`${target}/..version-`);
  for (const [file, content] of Object.entries(files)) writeFileSync(`${folder}/${file}`, content, { mode });
  symlinkSync(path.basename(folder), `${target}/..data_tmp`);
  renameSync(`${target}/..data_tmp`, `${target}/..data`);
  for (const file of Object.keys(files))
    if (lstatSync(`${target}/${file}`, { throwIfNoEntry: false }) === undefined)
      symlinkSync(`..data/${file}`, `${target}/${file}`);
  if (previous !== undefined) rmSync(previous, { recursive: true });
}

/** The container of a pod as a process. Its mounts are below a folder, and 0.0.0.0 becomes a loopback address. */
export class PodProcess {
  readonly name: string;
  readonly root: string;
  readonly container: Container;
  server: ServerProcess | undefined;
  starts = 0;
  readonly #pod: Pod;
  readonly #deps: PodDeps;
  readonly #address: string;
  readonly #env: Record<string, string>;
  readonly #mounted = new Map<string, Record<string, string>>();

  constructor(pod: Pod, deps: PodDeps) {
    this.#pod = pod;
    this.#deps = deps;
    this.name = pod.metadata?.name ?? '';
    this.root = `${deps.plane.folder}/pods/${pod.metadata?.uid}`;
    this.container = pod.spec?.containers[0] as Container;
    this.#address = addressOf(deps.network, this.name.replace(/.*-/, ''));
    this.#env = {
      PATH: [deps.bin, path.dirname(process.execPath), process.env['PATH']].join(path.delimiter),
      TMPDIR: `${this.root}/tmp`,
      NODE_OPTIONS: `--import=${new URL('pod-dns.js', import.meta.url).href}`,
      HOME: this.root,
      AWS_EC2_METADATA_DISABLED: 'true',
      POD_NETWORK: deps.network,
      POD_DOMAIN: deps.domain,
      KUBERNETES_SERVICE_HOST: '127.0.0.1',
      KUBERNETES_SERVICE_PORT: String(deps.plane.port),
    };
  }

  async start(): Promise<void> {
    for (const { secretRef } of this.container.envFrom ?? [])
      Object.assign(this.#env, await dataOf(this.#deps, 'secrets', secretRef?.name));
    for (const variable of this.container.env ?? []) this.#env[variable.name] = await this.#valueOf(variable);
    await this.mount(true);
    const command = this.container.command?.map((word) => this.#expand(this.#localize(word))) ?? this.#deps.command;
    const [program = '', ...args] = command;
    const options = { cwd: this.root, env: this.#env };
    this.server = await ServerProcess.start(this.name, program, args, `${this.root}/log`, options);
    this.starts++;
  }

  /** As `kubectl exec`. @throws unless the exit code is 0. */
  async exec(command: readonly string[], timeout = 0): Promise<string> {
    const [program = '', ...args] = command.map((word) => this.#localize(word));
    return (await promisify(execFile)(program, args, { cwd: this.root, env: this.#env, timeout })).stdout;
  }

  async passes(probe: Probe | undefined): Promise<boolean> {
    if (probe?.httpGet === undefined) return true;
    const { scheme = '', port, path: route } = probe.httpGet;
    const number = this.container.ports?.find(({ name }) => name === port)?.containerPort;
    const signal = AbortSignal.timeout((probe.timeoutSeconds ?? 1) * 1000);
    // A kubelet verifies no certificate either.
    const options = { signal, rejectUnauthorized: false };
    return await send(`${scheme.toLowerCase()}://${this.#address}:${number}${route}`, options).then(
      ({ status }) => status === 200,
      () => false,
    );
  }

  /** Writes the files of the volumes. As in Kubernetes, those with a subpath change only at a start. */
  async mount(isStart: boolean): Promise<void> {
    const { plane, namespace } = this.#deps;
    for (const { name, mountPath, subPathExpr } of this.container.volumeMounts ?? []) {
      const volume = this.#pod.spec?.volumes?.find((each) => each.name === name) as Volume;
      const target = this.root + mountPath;
      mkdirSync(path.dirname(target), { recursive: true });
      if (volume.persistentVolumeClaim !== undefined) {
        if (this.starts > 0) continue;
        const route = `namespaces/${namespace}/persistentvolumeclaims/${volume.persistentVolumeClaim.claimName}`;
        const disk = `${plane.folder}/${(await plane.api<PersistentVolumeClaim>('GET', route)).spec?.volumeName}`;
        mkdirSync(`${disk}/lost+found`, { recursive: true });
        symlinkSync(disk, target);
      } else if (subPathExpr === undefined) {
        const files = await this.#filesOf(volume);
        if (isDeepStrictEqual(files, this.#mounted.get(mountPath))) continue;
        writeVolume(target, files, (volume.configMap ?? volume.secret)?.defaultMode);
        this.#mounted.set(mountPath, files);
      } else if (isStart) writeFileSync(target, (await this.#filesOf(volume))[this.#expand(subPathExpr)] ?? '');
    }
  }

  async #filesOf({ configMap, secret, projected }: Volume): Promise<Record<string, string>> {
    const deps = this.#deps;
    if (configMap !== undefined) return await dataOf(deps, 'configmaps', configMap.name);
    if (secret !== undefined) {
      const data = await dataOf(deps, 'secrets', secret.secretName);
      return secret.items ? Object.fromEntries(secret.items.map((item) => [item.path, data[item.key] ?? ''])) : data;
    }
    if (projected === undefined) return {};
    const route = `namespaces/${deps.namespace}/serviceaccounts/${this.#pod.spec?.serviceAccountName}/token`;
    const { status } = await deps.plane.api<{ status: { token: string } }>('POST', route, { spec: {} });
    return { token: status.token, ...(await dataOf(deps, 'configmaps', 'kube-root-ca.crt')) };
  }

  async #valueOf({ value = '', valueFrom: { fieldRef, configMapKeyRef: from } = {} }: EnvVar): Promise<string> {
    if (from !== undefined) return (await dataOf(this.#deps, 'configmaps', from.name))[from.key] ?? '';
    if (fieldRef === undefined) return this.#expand(this.#localize(value));
    const [field, label = ''] = fieldRef.fieldPath.split("'");
    return field === 'metadata.name' ? this.name : (this.#pod.metadata?.labels?.[label] ?? '');
  }

  #expand(text: string): string {
    return text.replaceAll(/\$\((\w+)\)/g, (reference, name: string) => this.#env[name] ?? reference);
  }

  #localize(text: string): string {
    return text.replaceAll(/(?<=^|[ "])\/(?=\w)/g, `${this.root}/`).replaceAll('0.0.0.0', this.#address);
  }
}
