import {
  crc32c,
  InvalidArgumentError,
  type MountedService,
  type RaftApp,
  RaftError,
  type RaftHost,
  type SnapshotSource,
} from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import type { ClusterSettings } from '../base-sim-cluster.js';
import { checkLiveness, endDelays, hasConverged, recoveryTime } from '../checks/liveness.js';
import { whileAlive } from '../kernel/process.js';
import type { Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';
import { AppClients, type ClientWorld } from './app-clients.js';
import { describeThrown } from './describe-thrown.js';

/** A state machine and its load, for `runSeed`. */
export interface AppUnderTest {
  /** Makes a new, empty app. It is called at each start of each node. */
  readonly app: () => RaftApp;
  /** The load, which is run once. It calls the cluster, and throws if a result is wrong. */
  readonly clients: (world: ClientWorld) => Promise<unknown>;
}

/**
 * What a user's app adds to a run. Beside the rules of the core, the run fails if:
 *
 * 1. The app throws in a method other than `query` and `validate`, whose errors go to the caller.
 * 2. The nodes' own comparison raises its alarm, or the members have different states at the end.
 * 3. The clients throw, or do not return after the faults.
 */
export class AppRun {
  readonly settings: Pick<ClusterSettings, 'app' | 'services'>;
  /** A host with a snapshot store refuses an app that makes no snapshots. */
  readonly makesSnapshots: boolean;
  readonly #subject: AppUnderTest;
  readonly #made = new WeakSet<RaftApp>();
  /** The app of each node's last start. */
  readonly #apps = new Map<SimNode, RaftApp>();
  #clients: AppClients | undefined;

  /** @throws {InvalidArgumentError} */
  constructor({ app, clients }: Partial<Record<keyof AppUnderTest, unknown>>) {
    if (typeof app !== 'function')
      throw new InvalidArgumentError('app must be a function that makes a RaftApp, such as () => new MyApp()');
    if (typeof clients !== 'function')
      throw new InvalidArgumentError('clients must be an async function that calls the app');
    this.#subject = { app, clients } as AppUnderTest;
    const sample = this.#makeApp();
    this.makesSnapshots = sample.snapshot !== undefined || sample.fold !== undefined;
    this.settings = {
      app: (node) => {
        const made = this.#makeApp();
        this.#apps.set(node, made);
        return made;
      },
      services: (node, host) => this.#attach(node, host),
    };
  }

  #makeApp(): RaftApp {
    const app = this.#subject.app();
    if (typeof (app as Partial<RaftApp> | undefined)?.apply !== 'function')
      throw new InvalidArgumentError('app must return a RaftApp, such as the result of typedApp');
    if (this.#made.has(app)) throw new InvalidArgumentError('app must make a new RaftApp at each call');
    if (app.durableState !== undefined)
      throw new InvalidArgumentError('the files of durableState are not simulated: use durableStateConformance');
    this.#made.add(app);
    return app;
  }

  /** Watches a host that is about to listen, and returns the services that it mounts. */
  #attach(node: SimNode, { events }: RaftHost): readonly MountedService[] {
    const { process } = node;
    if (process === undefined) return [];
    const fail = whileAlive(process, (rule: string, what: string) =>
      process.kernel.violate(rule, `${node.id}: ${what}`),
    );
    events.on('diverged', ({ message }) => fail('replicas differ', message));
    events.on('stopped', ({ error }) => {
      if (error.code === 'APP_FAILED') fail('app failed', describeThrown(error));
    });
    // Each injected fault is a `RaftError`.
    events.on('snapshotFailed', ({ error }) => {
      if (!(error instanceof RaftError)) fail('app failed', describeThrown(error));
    });
    return this.#apps.get(node)?.servicesToMount ?? [];
  }

  start(cluster: SimCluster, scenario: Scenario): void {
    this.#clients = new AppClients(cluster, scenario, this.#subject.clients);
  }

  /** Runs until the clients have returned. Call it when the faults have ended. */
  async finishClients(cluster: SimCluster): Promise<void> {
    endDelays(cluster);
    await this.#clients?.finish();
  }

  /** Checks that all members have the same state. The cluster must have recovered. */
  async compareReplicas(cluster: SimCluster): Promise<void> {
    const { kernel, consensus, nodes } = cluster;
    // The nodes compare the last responses meanwhile.
    await kernel.run(() => false, cluster.now + 2 * consensus.electionTimeoutMax);
    // An app may write by itself, so the members must meet at one index again.
    if (!(await kernel.run(() => hasConverged(cluster, 0), cluster.now + recoveryTime(cluster))))
      await checkLiveness(cluster);
    const state = cluster.leader()?.group(0)?.consensusState;
    if (state === undefined || kernel.violation !== undefined) return;
    const members = nodes.filter(({ id }) => findMember(state.configuration, id) !== undefined);
    try {
      const digests = await Promise.all(members.map((node) => digestOf(stateOf(this.#apps.get(node)))));
      if (new Set(digests).size === 1) return;
      const found = members.map(({ id }, i) => `${id} has ${digests[i]}`).join(', ');
      kernel.violate('replicas differ', `the states after entry ${state.appliedIndex} differ: ${found}`);
    } catch (error) {
      kernel.violate('app failed', describeThrown(error));
    }
  }
}

function stateOf(app: RaftApp | undefined): SnapshotSource | undefined {
  const comparison = app?.comparison ?? {};
  if (comparison.state !== undefined) return comparison.state();
  return comparison.snapshots === false ? undefined : app?.snapshot?.();
}

async function digestOf(source: SnapshotSource | undefined): Promise<string> {
  const written = { checksum: 0 };
  let size = 0;
  try {
    for await (const chunk of source?.read(written) ?? []) {
      size += chunk.length;
      written.checksum = crc32c(chunk, 0, chunk.length, written.checksum);
    }
  } finally {
    source?.release?.();
  }
  return `${size} bytes with checksum ${written.checksum}`;
}
