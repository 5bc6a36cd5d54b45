import type { KeyRange, ShardApp } from '@lolraft/sharding';
import { commonRange, describeRange } from '@lolraft/sharding/internal';

interface Seen {
  index: number;
  held: readonly KeyRange[];
  isStaging: boolean;
}

/**
 * Checks that no key is served by two groups. For each group it uses the replica with the highest applied index. That
 * state is committed, so a leader that differs from it is stale, and must not respond.
 */
export class Owners {
  readonly #fail: (message: string) => void;
  readonly #newest = new Map<string, Seen>();
  /** How often keys went from group to group. */
  changes = 0;

  constructor(fail: (message: string) => void) {
    this.#fail = fail;
  }

  /** Whether a group has shards of a backup to hand over. */
  get isStaging(): boolean {
    return [...this.#newest.values()].some(({ isStaging }) => isStaging);
  }

  /** Makes the app apply its entries one by one, so that nothing is missed that lasts for one entry. */
  watch(app: ShardApp, onInstall?: () => void): void {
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
        onInstall?.();
      },
    };
    Object.assign(app, watched, { applyInSteps: undefined });
  }

  #applied(group: string, index: number, { holdings }: ShardApp): void {
    const seen = this.#newest.get(group);
    if (seen !== undefined && seen.index >= index) return;
    const { held, staged } = holdings.standing();
    this.#newest.set(group, { index, held, isStaging: staged !== undefined });
    if (JSON.stringify(seen?.held) === JSON.stringify(held)) return;
    this.changes++;
    for (const [other, { held: theirs }] of this.#newest) {
      if (other === group) continue;
      for (const ours of held)
        for (const range of theirs) {
          const both = commonRange(ours, range);
          if (both !== undefined)
            this.#fail(`one owner: ${group} and ${other} serve the keys from ${describeRange(both)}`);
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
