// The replicated state of the orchestrator: its workers and its jobs.
import { json } from 'node:stream/consumers';
import { type Expiry, type LeaseInfo, LeaseKeeper } from '@lolraft/app/parts';
import { AppError, type CommandContext, jsonCodec, typedApp } from 'lolraft';

/** Milliseconds that a worker lives after a heartbeat. */
export const TTL = 3_000;

export type Job = { id: number; duration: number; worker?: string };
export type State = { workers: (LeaseInfo & { id: string })[]; jobs: Job[] };
export type Command =
  | { type: 'submit'; duration: number }
  | { type: 'join'; worker: string }
  | { type: 'assign' | 'finish'; job: number; worker: string }
  | ({ type: 'expire' } & Expiry<string>)
  | { type: 'cancel'; job: number }; // since version 2
export const codec = jsonCodec<Command, unknown, null, State>();

/** @param version stands for the build: a real app has a constant here, and its first build has no `cancel`. */
export function createApp(version: number) {
  let state: State;
  let keeper: LeaseKeeper<string>;
  const leaseOf = (id: string) => state.workers.find((worker) => worker.id === id);

  function removeWorker(id: string): void {
    state.workers = state.workers.filter((worker) => worker.id !== id);
    for (const job of state.jobs) if (job.worker === id) delete job.worker;
  }

  /** Finds a job that is assigned to `worker`, or without that, one that waits. */
  function jobOf(id: number, worker?: string): Job {
    const job = state.jobs.find((each) => each.id === id && each.worker === worker);
    if (job === undefined) throw new AppError('CONFLICT', `job ${id} has ended, or has another worker`);
    return job;
  }

  function apply(command: Command, { index, term }: CommandContext): void {
    switch (command.type) {
      case 'submit':
        state.jobs.push({ id: index, duration: command.duration });
        break;
      case 'join':
        removeWorker(command.worker);
        state.workers.push({ id: command.worker, epoch: index, ttl: TTL });
        break;
      case 'assign':
        if (leaseOf(command.worker) === undefined) throw new AppError('CONFLICT', `${command.worker} has expired`);
        jobOf(command.job).worker = command.worker;
        break;
      case 'finish':
        state.jobs.splice(state.jobs.indexOf(jobOf(command.job, command.worker)), 1);
        break;
      case 'cancel':
        state.jobs.splice(state.jobs.indexOf(jobOf(command.job)), 1);
        break;
      case 'expire':
        // An expiry has no effect in another term, or on a worker that has joined again.
        if (command.term !== term) break;
        for (const { id, epoch } of command.leases) if (leaseOf(id)?.epoch === epoch) removeWorker(id);
    }
  }

  const handle = async (id: Uint8Array) => Buffer.from(String(await keeper.keepAlive([Buffer.from(id).toString()])));
  return typedApp(
    {
      version,
      validate({ type }, { appVersion = 0 }) {
        if (type === 'cancel' && appVersion < 2) throw new AppError('TOO_EARLY', 'raise the version to 2 first');
      },
      apply,
      query: () => state,
      snapshot() {
        const bytes = Buffer.from(JSON.stringify(state));
        return { read: () => [bytes] };
      },
      async install(snapshot) {
        state = snapshot === undefined ? { workers: [], jobs: [] } : ((await json(snapshot.read())) as State);
      },
      attachToHost(host) {
        const expire = (expiry: Expiry<string>) => host.write(codec.command.encode({ type: 'expire', ...expiry }));
        keeper = LeaseKeeper.attach(host, { terms: leaseOf, ids: () => state.workers.map(({ id }) => id), expire });
      },
      servicesToMount: [{ name: 'jobs.Workers', methods: { Beat: { kind: 'unary', role: 'write', handle } } }],
    },
    codec,
  );
}
