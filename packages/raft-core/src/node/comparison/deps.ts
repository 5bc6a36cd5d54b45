import type { Consensus } from '../../consensus/consensus.js';
import type { Input } from '../../consensus/effects.js';
import type { RaftError } from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { RaftApp } from '../../ports/app.js';
import type { Applier, ApplierDeps } from '../group/applier.js';
import type { HostServices } from '../host/host-services.js';
import type { GroupSnapshots } from '../snapshots/group-snapshots.js';

/** The dependencies that a group provides to the comparison. */
export interface ComparisonDeps extends Pick<ApplierDeps, 'entries' | 'maxApplyBytes'> {
  readonly group: GroupId;
  readonly host: HostServices;
  readonly app: RaftApp;
  readonly consensus: Consensus;
  readonly applier: Applier;
  readonly snapshots: GroupSnapshots | undefined;
  readonly failure: RaftError | undefined;
  stop(error: RaftError): void;
  step(input: Input): void;
  wake(): void;
  /** Fails the open reads and writes, because the node stops serving. */
  failCalls(message: string): void;
}

/** Whether the leader's results are the reference. Otherwise those of a majority are. */
export function followsLeader({ app: { comparison } }: ComparisonDeps): boolean {
  return comparison?.repair === true && comparison.byMajority !== true;
}

export function intervalOf({ consensus }: Pick<ComparisonDeps, 'consensus'>): number {
  return consensus.state.options.checkInterval ?? Infinity;
}
