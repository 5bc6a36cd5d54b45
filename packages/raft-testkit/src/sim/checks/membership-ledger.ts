import { findMember, membersOf, type Configuration } from '@lolraft/raft-core';

/** Tracks and checks the committed configurations of a group. */
export class MembershipLedger {
  readonly #violate: (rule: string, what: string) => void;
  readonly #removed = new Set<string>();
  #committed: Configuration | undefined;

  constructor(violate: (rule: string, what: string) => void) {
    this.#violate = violate;
  }

  /** Checks the next committed configuration: removed ids are recorded and never return (rule 11). */
  commits(index: number, configuration: Configuration): void {
    const { removed = [] } = configuration;
    for (const { id } of membersOf(configuration))
      if (this.#removed.has(id)) this.#violate('removed for ever', `configuration ${index} has ${id} again`);
    if (this.#committed !== undefined)
      for (const { id } of membersOf(this.#committed))
        if (findMember(configuration, id) === undefined && !removed.includes(id))
          this.#violate('removed for ever', `configuration ${index} drops ${id} without recording its removal`);
    for (const id of removed) this.#removed.add(id);
    this.#committed = configuration;
  }

  wasRemoved(id: string): boolean {
    return this.#removed.has(id);
  }
}
