import type { ConsensusState, NodeId } from '@lolraft/raft-core';
import { membersOf } from '@lolraft/raft-core/internal';
import type { GroupImage } from '../storage/disk-image.js';
import type { Ledger } from './ledger.js';

/** Whether a disk has neither entries nor a bootstrap record of a group. */
function isEmpty(image: GroupImage | undefined): boolean {
  const { snapshot } = image?.state ?? {};
  if (image === undefined || snapshot === undefined) return true;
  return image.lastIndex === 0 && membersOf(snapshot.configuration).every(({ store }) => store === undefined);
}

/** Rule 21: a node without a bootstrap record campaigns only after each listed member has said that it is empty. */
export class BootstrapChecker {
  /** For each group and receiver, the members that have granted it a pre-vote from an empty disk. */
  readonly #granted = new Set<string>();

  /** @param image The sender's disk. Undefined for a process outside the cluster, which has checks of its own. */
  granted(ledger: Ledger, from: NodeId, to: NodeId, image: GroupImage | undefined): void {
    if (isEmpty(image)) this.#granted.add(`${ledger.group} ${to} ${from}`);
  }

  campaigns(ledger: Ledger, state: Readonly<ConsensusState>): void {
    if (state.log.lastIndex > 0 || state.configurations.current.agreed) return;
    const { node } = state.identity;
    for (const { id } of membersOf(state.configuration))
      if (id !== node && !this.#granted.has(`${ledger.group} ${node} ${id}`))
        ledger.violate('bootstrap', `${node} campaigns without a record, but ${id} has not said that it is empty`);
  }
}
