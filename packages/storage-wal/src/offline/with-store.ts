import path from 'node:path';
import type { StoreOrigin } from '@lolraft/raft-core';
import { Failure } from '../failure.js';
import { closeStore, openStore, type OpenStore } from '../open-store.js';
import { DEFAULT_SEGMENT_BYTES } from '../options.js';

/** Opens a store, runs `use`, and closes the store. @throws even if only background work failed. */
export async function withStore(
  directory: string,
  { create, origin }: { readonly create: boolean; readonly origin?: StoreOrigin },
  use: (store: OpenStore) => Promise<void>,
): Promise<void> {
  const failure = new Failure(path.resolve(directory));
  const store = await openStore(directory, create, { segmentBytes: DEFAULT_SEGMENT_BYTES, failure }, origin);
  try {
    await use(store);
  } finally {
    await closeStore(store);
  }
  failure.check();
}
