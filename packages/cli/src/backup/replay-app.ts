import { mkdir } from 'node:fs/promises';
import type { ReplayApp } from '@lolraft/node/internal';
import { DEFAULT_GROUP, groupId } from '@lolraft/raft-core';
import type { NodeApp } from '../serve/node-app.js';
import type { Settings } from '../settings/settings.js';

/** An instance that replays an archive. It has `folder` as its data directory, so it shares no files with the node. */
export async function openReplayApp<Own extends object>(
  app: NodeApp<Own>,
  settings: Settings & Own,
  folder: string,
): Promise<ReplayApp> {
  if (app.backup?.openApp !== undefined) return await app.backup.openApp(folder);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const parts = await app.compose({ ...settings, dataDir: folder });
  // A composition starts nothing before `attach`.
  return { app: parts.group(groupId(settings.groups[0] ?? DEFAULT_GROUP)).app, close: () => undefined };
}
