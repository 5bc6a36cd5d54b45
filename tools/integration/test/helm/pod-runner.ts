import { setTimeout as sleep } from 'node:timers/promises';
import { ends } from '@lolraft/tool-process-kit';
import type { Pod, PodList } from 'kubernetes-types/core/v1.js';
import { type PodDeps, PodProcess } from './pod-process.js';

/** Milliseconds. A kubelet needs up to a minute or so to update a volume, and pods must cope with that. */
const POLL = 1_000;
const RESTART_DELAY = 10_000;
const VOLUME_DELAY = 20_000;

/** Does a kubelet's part for one namespace: starts, probes, restarts and stops the scheduled pods. */
export class PodRunner {
  /** Every pod that there has been, by uid. */
  readonly processes = new Map<string, PodProcess>();
  /** The failure of each preStop hook that has ended, or `passed`. */
  readonly hookResults: string[] = [];
  readonly errors: unknown[] = [];
  pods: readonly Pod[] = [];
  readonly #deps: PodDeps;
  readonly #tasks: Promise<unknown>[] = [];
  #isClosed = false;

  constructor(deps: PodDeps) {
    this.#deps = deps;
    this.#track(this.#watch());
  }

  #track(task: Promise<void>): void {
    this.#tasks.push(task.catch((error: unknown) => this.errors.push(error)));
  }

  async #nextRound(): Promise<boolean> {
    await sleep(POLL);
    return !this.#isClosed;
  }

  async #watch(): Promise<void> {
    const { plane, namespace } = this.#deps;
    while (await this.#nextRound()) {
      this.pods = (await plane.api<PodList>('GET', `namespaces/${namespace}/pods`)).items;
      for (const pod of this.pods) {
        const uid = pod.metadata?.uid ?? '';
        if (pod.spec?.nodeName === undefined || this.processes.has(uid)) continue;
        const running = new PodProcess(pod, this.#deps);
        this.processes.set(uid, running);
        this.#track(this.#run(uid, running).finally(() => running.server?.stop('SIGKILL')));
      }
    }
  }

  async #run(uid: string, running: PodProcess): Promise<void> {
    const { startupProbe, livenessProbe, readinessProbe } = running.container;
    await running.start();
    let [mountedAt, ranAt] = [Date.now(), Date.now()];
    while (await this.#nextRound()) {
      const pod = this.pods.find(({ metadata }) => metadata?.uid === uid);
      if (pod === undefined) return;
      if (pod.metadata?.deletionTimestamp !== undefined) return this.#terminate(pod, running);
      const exit = running.server?.exit;
      if (exit !== undefined && pod.spec?.restartPolicy === 'Never')
        return this.#report(pod, exit.code === 0 ? 'Succeeded' : 'Failed', false);
      if (exit === undefined) ranAt = Date.now();
      else if (Date.now() - ranAt > RESTART_DELAY) await running.start();
      if (Date.now() - mountedAt > VOLUME_DELAY) {
        // An uninstall may delete the source of a volume first. The files then stay.
        await running.mount(false).catch((error: unknown) => {
          if (!String(error).includes('"NotFound"')) throw error;
        });
        mountedAt = Date.now();
      }
      const probes = isReady(pod) ? [readinessProbe] : [startupProbe, livenessProbe, readinessProbe];
      const ready = (await Promise.all(probes.map((probe) => running.passes(probe)))).every(Boolean);
      if (pod.status?.phase !== 'Running' || ready !== isReady(pod)) await this.#report(pod, 'Running', ready);
    }
  }

  async #report({ metadata }: Pod, phase: string, ready: boolean): Promise<void> {
    const conditions = [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: new Date() }];
    const route = `namespaces/${metadata?.namespace}/pods/${metadata?.name}/status`;
    await this.#deps.plane.api('PATCH', route, { status: { phase, conditions } });
  }

  /** @throws if a kubelet would have to kill the process. */
  async #terminate({ metadata }: Pod, running: PodProcess): Promise<void> {
    const { server, container, name } = running;
    const grace = (metadata?.deletionGracePeriodSeconds ?? 0) * 1000;
    const deadline = Date.now() + grace;
    if (server?.isRunning === true) {
      const hook = container.lifecycle?.preStop?.exec?.command;
      if (hook !== undefined) this.hookResults.push(await running.exec(hook, grace).then(() => 'passed', String));
      server.kill('SIGTERM');
      await ends(server.exited, `the shutdown of ${name}`, deadline - Date.now());
    }
    await this.#deps.plane.api('DELETE', `namespaces/${metadata?.namespace}/pods/${name}?gracePeriodSeconds=0`);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    // The first task may still add others.
    for (const task of this.#tasks) await task;
  }
}

export function isReady({ metadata, status }: Pod): boolean {
  const condition = status?.conditions?.find(({ type }) => type === 'Ready');
  return metadata?.deletionTimestamp === undefined && condition?.status === 'True';
}
