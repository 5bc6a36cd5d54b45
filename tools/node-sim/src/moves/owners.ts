import type { Kernel } from '@lolraft/raft-testkit';
import { commonRange, describeRange, type KeyRange, type ShardApp } from '@lolraft/sharding';

interface Seen {
  index: number;
  held: readonly KeyRange[];
}

/**
 * Checks that no key is served by two groups. For each group it uses the replica with the highest applied index. That
 * state is committed, so a leader that differs from it is stale, and must not respond.
 */
export class Owners {
  readonly #kernel: Kernel;
  readonly #newest = new Map<string, Seen>();
  /** How often keys went from group to group. */
  changes = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Makes the app apply its entries one by one, so that nothing is missed that lasts for one entry. */
  watch(app: ShardApp): void {
    const [apply, install, attach] = [app.apply.bind(app), app.install.bind(app), app.attachToHost];
    let group = '';
    const watched: Pick<ShardApp, 'apply' | 'install' | 'attachToHost'> = {
      attachToHost(host) {
        group = host.group;
        attach?.(host);
      },
      apply: (commands) =>
        commands.flatMap((command) => {
          const responses = apply([command]) as Uint8Array[];
          this.#applied(group, command.index, app);
          return responses;
        }),
      install: async (snapshot) => {
        await install(snapshot);
        if (snapshot !== undefined) this.#applied(group, snapshot.index, app);
      },
    };
    Object.assign(app, watched, { applyInSteps: undefined });
  }

  #applied(group: string, index: number, { holdings }: ShardApp): void {
    const seen = this.#newest.get(group);
    if (seen !== undefined && seen.index >= index) return;
    const { held } = holdings.standing();
    this.#newest.set(group, { index, held });
    if (JSON.stringify(seen?.held) === JSON.stringify(held)) return;
    this.changes++;
    for (const [other, { held: theirs }] of this.#newest) {
      if (other === group) continue;
      for (const ours of held)
        for (const range of theirs) {
          const both = commonRange(ours, range);
          if (both !== undefined)
            this.#kernel.violate('one owner', `${group} and ${other} serve the keys from ${describeRange(both)}`);
        }
    }
  }

  /** The group that serves a key; undefined while it moves. */
  of(key: string): string | undefined {
    for (const [group, { held }] of this.#newest)
      if (held.some(({ from, to }) => key >= from && (to === undefined || key < to))) return group;
    return undefined;
  }
}
