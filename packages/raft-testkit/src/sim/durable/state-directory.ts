import { CorruptionError, type RaftHost } from '@lolraft/raft-core';
import { digestSessions } from '../checks/liveness.js';
import { type SimProcess, whileAlive } from '../kernel/process.js';
import type { SimRandom } from '../kernel/random.js';
import type { DurableSettings } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { AppFiles, SimNode } from '../sim-node.js';
import type { AppWatcher } from '../workload/sim-app.js';
import { DurableSimApp } from './durable-app.js';
import { FILE_FORMATS } from './file-formats.js';
import { ReplicaChecker } from './replica-checker.js';
import { SimFiles } from './sim-files.js';

interface Replica {
  readonly files: SimFiles;
  readonly checker: ReplicaChecker;
  /** A fault has changed the files, and the app has not had a state since. */
  isDamaged: boolean;
  /** The applied index at the last comparison of sessions. */
  compared: number;
}

/** The files of all apps of one node. It creates these apps, and connects them to their checkers. */
export class StateDirectory implements AppFiles {
  settings: DurableSettings;
  readonly node: SimNode;
  readonly #cluster: SimCluster;
  readonly #random: SimRandom;
  readonly #replicas: Replica[] = [];
  #ids = 0;

  constructor(cluster: SimCluster, node: SimNode, settings: DurableSettings) {
    this.#cluster = cluster;
    this.node = node;
    this.settings = settings;
    this.#random = cluster.kernel.random.fork();
  }

  replica(group: number): Replica {
    return (this.#replicas[group] ??= {
      files: new SimFiles(),
      checker: new ReplicaChecker(this.#cluster.ledger(group), this.node),
      isDamaged: false,
      compared: 0,
    });
  }

  get isDamaged(): boolean {
    return this.#replicas.some(({ isDamaged }) => isDamaged);
  }

  createApp(group: number, watcher: AppWatcher, process: SimProcess): DurableSimApp {
    const { node } = this;
    const { files, checker } = this.replica(group);
    const { kind, sinceClusterVersion } = this.settings;
    return new DurableSimApp(watcher, node.settings.snapshotPadding, {
      format: FILE_FORMATS[kind](files.open(process), () => `${node.id}-${++this.#ids}`),
      sinceClusterVersion,
      sync: (index) => this.#sync(files, process).then(whileAlive(process, () => checker.synced(index))),
      onWrite: whileAlive(process, (command) => {
        if (kind === 'inPlace') checker.writesInPlace(command);
      }),
      onRecorded: whileAlive(process, (index) => {
        checker.reportedAsRecorded(index);
      }),
      onSnapshot: whileAlive(process, () => {
        const state = node.group(group)?.consensusState;
        const hasCaller = this.#cluster.calls.history.some(
          (call) => call.level === 'snapshot' && call.group === node.group(group)?.id && call.end === undefined,
        );
        if (state !== undefined) checker.copiesState(state, hasCaller);
      }),
    });
  }

  #sync(files: SimFiles, process: SimProcess): Promise<void> {
    const { kernel, consensus } = this.#cluster;
    const { node } = this;
    const complete = files.beginSync();
    return new Promise((resolve, reject) => {
      kernel.quietly(this.#random.between(0, this.settings.syncMax), () => {
        process.input(() => {
          const fails = !this.#cluster.spared && this.#random.chance(this.settings.syncFailures);
          kernel.trace.tell(kernel.now, node.id, fails ? '** cannot sync the files of an app' : 'synced app files');
          if (!fails) {
            complete();
            resolve();
            return;
          }
          node.excuse();
          reject(new Error('the simulated files cannot be synced'));
          kernel.after(consensus.electionTimeoutMin, () => {
            if (!process.alive) return;
            node.crash();
            node.start();
          });
        });
      });
    });
  }

  hostStarted({ events }: RaftHost): void {
    const { node } = this;
    const indexOf = (name: string): number => this.#cluster.ledgers.findIndex(({ group }) => group === name);
    events.on('snapshotInstalled', ({ group }) => {
      this.replica(indexOf(group)).isDamaged = false;
    });
    // A peer's snapshot would hide that the node has lost files by itself.
    events.on('snapshotFailed', ({ group, what, error }) => {
      const { checker, isDamaged } = this.replica(indexOf(group));
      if (what === 'read' && error instanceof CorruptionError && !isDamaged && !node.lost)
        checker.fail(`cannot open files that no fault has touched: ${error.message}`);
    });
  }

  /** Compares state and sessions at each applied index, also at the one from which a start continues. */
  inspect(): void {
    const { node } = this;
    this.#replicas.forEach((replica, index) => {
      const group = node.group(index);
      const app = node.app(index);
      if (group === undefined || group.failure !== undefined || app === undefined) return;
      const state = group.consensusState;
      replica.checker.observeFollowers(state);
      if (state.appliedIndex === replica.compared) return;
      replica.compared = state.appliedIndex;
      if (!app.isIdle || state.loading || state.unreadable || state.installing !== undefined) return;
      const ledger = this.#cluster.ledger(index);
      ledger.installs(node.id, state.appliedIndex, app);
      ledger.hasSessions(node.id, state.appliedIndex, digestSessions(group));
    });
  }

  processEnded(): void {
    const random = this.#random;
    if (random.chance(this.settings.kills)) return;
    for (const { files } of Object.values(this.#replicas))
      files.powerLoss((unsynced) => random.pick([0, random.int(unsynced + 1)]));
  }
}
