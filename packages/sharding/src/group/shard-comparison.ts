import type { AppComparison, SnapshotSource } from '@lolraft/raft-core';
import type { StoredOwnership } from './range-ownership.js';

/** The comparison of a shard: that of its app, with the key ranges that the shard holds as part of the state. */
export function shardComparison(app: AppComparison, ownership: () => StoredOwnership): AppComparison {
  const state = app.state?.bind(app);
  return {
    // The format differs from the app's, because a node that still runs without shards has only the app's state.
    get format() {
      return `shard 1 ${app.format ?? ''}`;
    },
    // A shard's snapshot holds its key ranges too, whose bytes may differ between correct replicas.
    snapshots: false,
    ...(app.comparedPart !== undefined && { comparedPart: app.comparedPart }),
    ...(app.lostResponse !== undefined && { lostResponse: app.lostResponse }),
    ...(app.keyOrder !== undefined && { keyOrder: app.keyOrder }),
    ...(app.repair !== undefined && { repair: app.repair }),
    ...(app.byMajority !== undefined && { byMajority: app.byMajority }),
    ...(app.version !== undefined && { version: app.version }),
    ...(app.needsReplay !== undefined && { needsReplay: app.needsReplay }),
    ...(app.isRandom !== undefined && { isRandom: app.isRandom }),
    ...(state !== undefined && { state: () => withOwnership(ownership(), state()) }),
  };
}

function withOwnership(ownership: StoredOwnership, app: SnapshotSource): SnapshotSource {
  return {
    read: async function* () {
      yield new TextEncoder().encode(JSON.stringify(ownership, sortedKeys));
      yield* app.read();
    },
    release: () => app.release?.(),
  };
}

/** Sorts fields for JSON. A snapshot drops undefined fields, so a restored replica may have them in another order. */
function sortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
