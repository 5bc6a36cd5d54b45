// A voter that starts with other commands than the leader's asks to lead, so that its own calls meet no old code.
//
// The rules:
// 1. A build replaces the other builds of voters that have started before it, and those that they have replaced.
//    Only the members' descriptions record that, so it ends once the last node of the later build has stopped.
// 2. A node whose build is replaced does not ask, and replaces no build.
// 3. A node asks once for each start: until its build leads or is replaced, and for `TAKEOVER_TIMEOUT` at most.
// 4. On shards, a replica that a move brings to a running host does not make that host unready.
// 5. Meanwhile a voter is not ready, and holds its own calls: see `HeldCalls`.
import type { AppHost } from '@lolraft/raft-core';
import { parseDescription } from '../group/members.js';
import { type Manifest, sourceHash } from '../manifest.js';
import type { SharedHost } from './shared-host.js';

/** Milliseconds after its start within which a new build usually leads. */
export const TAKEOVER_TIMEOUT = 30_000;
const MAX_REPLACED = 16;

/** A hash of the names and the source texts of a build's commands. */
export function commandsId({ commands, sources }: Manifest): string {
  return sourceHash(commands.map((name, i) => `${name}:${sources[i]}`).join());
}

interface VoterBuild {
  readonly id: string;
  readonly replaced: readonly string[];
  /** Whether that voter has started before this node. */
  readonly isEarlier: boolean;
}

export class Takeover {
  /** See `BuildDescription.replaced`. */
  replaced: readonly string[] = [];
  /** Whether this takeover keeps its host unready: see rule 4. */
  readonly delaysReadiness: boolean;
  readonly #start: SharedHost['start'];
  readonly #host: AppHost;
  readonly #id: string;
  readonly #startedAt: number;
  #stage: 'looking' | 'asking' | 'ended' = 'looking';

  constructor(host: AppHost, own: Manifest, start: SharedHost['start'] = { hasEnded: false }) {
    this.delaysReadiness = !start.hasEnded;
    this.#start = start;
    this.#host = host;
    this.#id = commandsId(own);
    this.#startedAt = host.clock.now();
  }

  /** Whether this node asks, or may still find that it has to. */
  get isOpen(): boolean {
    return this.#stage !== 'ended' && this.#uptime < TAKEOVER_TIMEOUT;
  }

  /** Whether this node votes, as far as it knows. */
  get isVoter(): boolean {
    return this.#host.members?.().some(({ id, isVoter }) => isVoter && id === this.#host.node) === true;
  }

  get #uptime(): number {
    return this.#host.clock.now() - this.#startedAt;
  }

  get asks(): boolean {
    return this.#stage === 'asking' && this.isOpen;
  }

  end(): void {
    this.#stage = 'ended';
    this.#start.hasEnded = true;
  }

  /** Reads the voters' builds. @param isCurrent whether this node has reached a leader, which should thus respond. */
  async look(isCurrent: boolean): Promise<void> {
    const { node } = this.#host;
    const voters = (this.#host.members?.() ?? []).filter(({ isVoter }) => isVoter);
    const others = voters.filter(({ id }) => id !== node);
    if (others.length === voters.length) {
      // Until it has caught up, a node may not know that it votes.
      if (isCurrent) this.end();
      return;
    }
    const responses = await Promise.all(
      others.map(async (member): Promise<VoterBuild[]> => {
        const bytes = await member.describe();
        const description = bytes && parseDescription(bytes);
        if (description === undefined) return [];
        const id = commandsId(description);
        const { leads = false, replaced = [], uptime = Infinity } = description.build ?? {};
        // Readiness must not wait for the timeout of a member that hangs.
        if (leads && id === this.#id) this.end();
        return [{ id, replaced, isEarlier: uptime > this.#uptime }];
      }),
    );
    const builds = responses.flat();
    const running = builds.flatMap(({ id, isEarlier }) => (isEarlier && id !== this.#id ? id : []));
    const earlier = builds.flatMap(({ replaced }) => replaced);
    const isReplaced = earlier.includes(this.#id);
    this.replaced = isReplaced ? [] : [...new Set([...running, ...this.replaced, ...earlier])].slice(0, MAX_REPLACED);
    if (isReplaced || (running.length === 0 && (isCurrent || builds.length === others.length))) this.end();
    else if (this.isOpen && running.length > 0) this.#stage = 'asking';
  }
}
