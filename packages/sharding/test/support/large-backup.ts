import type { RestoreSource } from '@lolraft/raft-core';
import { ShardAdmin } from '../../src/index.js';
import { type MapApp, mapApp } from './map-app.js';
import { save } from './save.js';
import { MapService } from './service.js';

/** Three shards of 6 MB: too much to be joined. */
export const LARGE_KEYS = Array.from('amt').flatMap((first) => Array.from({ length: 12 }, (_, i) => `${first}${i}`));
export const largeValue = (key: string): string => key + 'x'.repeat(500_000);

/** Takes the backup while keys move. */
export async function saveLargeBackup(): Promise<RestoreSource> {
  await using service = await new MapService(['h1']).start();
  await using admin = new ShardAdmin(service.connection());
  for (const key of LARGE_KEYS) await service.write({ op: 'put', key, value: largeValue(key) });
  for (const key of 'mt') await admin.split(key);
  return await save(service.client, () => admin.split('a5'));
}

interface StalledApp {
  readonly app: (group: string) => MapApp;
  /** Whether a load has failed. */
  readonly isHeld: () => boolean;
  readonly resume: () => void;
}

/**
 * An app with which the shard from `m` on cannot leave the backup until `resume`.
 * @param hasMove Whether a host knows of a move. Before that, the hosts only verify the backup.
 */
export function stalledApp(hasMove: () => boolean, newApp = (_group: string): MapApp => mapApp()): StalledApp {
  let [isStalled, isHeld] = [true, false];
  const app = (group: string): MapApp => {
    const made = newApp(group);
    const install: MapApp['install'] = async (snapshot) => {
      await made.install(snapshot);
      if (!isStalled || !hasMove() || group !== 'restore' || !made.state.has('m0')) return;
      isHeld = true;
      throw new Error('the test holds it');
    };
    return { ...made, install };
  };
  return { app, isHeld: () => isHeld, resume: () => void (isStalled = false) };
}
