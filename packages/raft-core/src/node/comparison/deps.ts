import type { Consensus } from '../../consensus/consensus.js';
import type { Input } from '../../consensus/effects.js';
import type { RaftError } from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { RaftApp } from '../../ports/app.js';
import type { Applier } from '../group/applier.js';
import type { HostServices } from '../host/host-services.js';
import type { GroupSnapshots } from '../snapshots/group-snapshots.js';

/** The dependencies that a group provides to the comparison. */
export interface ComparisonDeps {
  readonly group: GroupId;
  readonly host: HostServices;
  readonly app: RaftApp;
  readonly consensus: Consensus;
  readonly applier: Applier;
  readonly snapshots: GroupSnapshots | undefined;
  readonly failure: RaftError | undefined;
  /** Whether a majority of the voters is connected. */
  readonly hasProspect: boolean;
  step(input: Input): void;
  wake(): void;
  /** Fails the open reads and writes, because the node stops serving. */
  failCalls(message: string): void;
}
