import { RaftError } from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import { checkLiveness } from '../checks/liveness.js';
import type { DurableSettings } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import { Backups } from './backups.js';
import { useDurableApps } from './durable-apps.js';
import { FileFaults } from './file-faults.js';
import type { StateDirectory } from './state-directory.js';

/** Milliseconds for a checkpoint and the deletions after it, without faults. */
const CLEANUP_MS = 2_000;

/** What durable state adds to a run: the apps, faults of their files, backups, and the checks at the end. */
export class DurableRun {
  readonly backups: Backups;
  readonly #cluster: SimCluster;
  readonly #directories: readonly StateDirectory[];
  #stopped = false;

  constructor(cluster: SimCluster, settings: DurableSettings) {
    const directories = useDurableApps(cluster, settings);
    const faults = new FileFaults(cluster, directories);
    const { random } = cluster.kernel;
    this.#cluster = cluster;
    this.#directories = directories;
    this.backups = new Backups(cluster, directories);
    this.#repeat(settings.fileFaultEvery, () => {
      faults.inject();
    });
    this.#repeat(settings.backupEvery, () => {
      this.backups.begin(random.pick(cluster.nodes), random.int(cluster.ledgers.length), random.chance(0.7));
    });
  }

  #repeat(every: number, act: () => void): void {
    const { kernel } = this.#cluster;
    if (every === Infinity) return;
    kernel.after(kernel.random.between(0, 2 * every), () => {
      if (this.#stopped) return;
      act();
      this.#repeat(every, act);
    });
  }

  stop(): void {
    this.#stopped = true;
    for (const each of this.#directories) each.settings = { ...each.settings, syncMax: 1, syncFailures: 0, kills: 0 };
  }

  /**
   * For a cluster that has converged: backups end, a checkpoint causes no export and leaves nothing behind, and all
   * nodes recover from one more power loss.
   */
  async checkAtEnd(): Promise<void> {
    const cluster = this.#cluster;
    const { kernel, consensus, nodes } = cluster;
    const pinned = Math.max(consensus.snapshotPatience, cluster.node(0).settings.compaction?.pinLimit ?? 0);
    const pass = (time: number): Promise<boolean> => kernel.run(() => false, cluster.now + time);
    await pass(CLEANUP_MS);
    // Failed deletions are repeated only after the next checkpoint, which needs a new entry.
    await checkLiveness(cluster);
    this.#forEachMember(({ node }, group) => {
      node.process?.input(() => {
        node
          .group(group)
          ?.checkpoint()
          .catch((error: unknown) => {
            if (!(error instanceof RaftError)) kernel.escaped(error);
          });
      });
    });
    await pass(CLEANUP_MS + 2 * pinned);
    this.backups.checkEnded();
    this.#forEachMember((directory, group) => {
      checkLeaks(directory, group);
      directory.replica(group).checker.forgetRequests();
    });
    if (kernel.violation !== undefined) return;
    for (const node of nodes) node.crash();
    cluster.startAll();
    await checkLiveness(cluster);
  }

  #forEachMember(visit: (directory: StateDirectory, group: number) => void): void {
    for (const group of this.#cluster.ledgers.keys()) {
      const configuration = this.#cluster.leader(group)?.group(group)?.consensusState.configuration;
      for (const directory of this.#directories)
        if (configuration && findMember(configuration, directory.node.id)) visit(directory, group);
    }
  }
}

function checkLeaks(directory: StateDirectory, group: number): void {
  const { node } = directory;
  const tag = node.group(group)?.consensusState.snapshot.tag;
  if (tag === undefined || node.group(group)?.status().snapshot.activity !== 'idle') return;
  const stored = node.snapshots.siblingsOf(tag);
  if (stored.length > (node.settings.compaction?.keep ?? 1))
    directory.replica(group).checker.fail(`keeps too many snapshots: ${stored.join(', ')}`);
}
