import type { MapInput, MapOutput, Operation } from '@lolraft/raft-testkit';

/** A call on a key, with its outcome. */
export type MapOperation = Operation<MapInput, MapOutput>;
