import { findMember } from '@lolraft/raft-core/internal';
import type { SimRandom } from '../kernel/random.js';
import type { SimCluster } from '../sim-cluster.js';
import type { FileCopies } from './sim-files.js';
import type { StateDirectory } from './state-directory.js';

/** Deletes the files of an app, or replaces them with old or foreign ones. The log stays, and no operator helps. */
export class FileFaults {
  readonly #cluster: SimCluster;
  readonly #directories: readonly StateDirectory[];
  readonly #random: SimRandom;
  readonly #oldCopies = new Map<object, FileCopies>();

  constructor(cluster: SimCluster, directories: readonly StateDirectory[]) {
    this.#cluster = cluster;
    this.#directories = directories;
    this.#random = cluster.kernel.random.fork();
  }

  inject(): void {
    const random = this.#random;
    const { ledgers, kernel } = this.#cluster;
    const group = random.int(ledgers.length);
    const [victim, other] = random.shuffled([...this.#directories]);
    if (victim !== undefined && other !== undefined && this.#isRepairable(victim, group)) {
      const replica = victim.replica(group);
      const [what, copies] = random.pick([
        ['no', undefined],
        ['old', this.#oldCopies.get(replica)],
        ['foreign', other.replica(random.int(ledgers.length)).files.copy()],
      ] as const);
      victim.node.crash();
      replica.files.replace(copies);
      replica.isDamaged = true;
      kernel.trace.tell(kernel.now, victim.node.id, `** has ${what} files in ${this.#cluster.ledger(group).group}`);
      victim.node.start();
    }
    for (const replica of this.#directories.map((directory) => directory.replica(group)))
      if (random.chance(0.5)) this.#oldCopies.set(replica, replica.files.copy());
  }

  /** Whether the victim is a member, and the other voters can elect a leader that has a state. */
  #isRepairable({ node }: StateDirectory, group: number): boolean {
    const cluster = this.#cluster;
    if (cluster.spared || cluster.hasDamagedFiles || cluster.nodes.some(({ lost }) => lost)) return false;
    if (node.group(group)?.consensusState.snapshot.tag === undefined) return false;
    const state = cluster.leader(group)?.group(group)?.consensusState;
    if (state === undefined || state.leadership?.change !== undefined) return false;
    const { configuration, index } = state.configurations.current;
    return (
      index <= state.commitIndex &&
      findMember(configuration, node.id) !== undefined &&
      configuration.voters.filter(({ store }) => store !== undefined).length >= 3
    );
  }
}
