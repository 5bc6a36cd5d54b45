import { EXIT } from '@lolraft/cli';
import { type AppVersions, RaftError } from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { forNodes } from './node-replicas.js';
import { requireCommand, SNAPSHOT_TIMEOUT_MS } from './nodes.js';

async function compact(call: OnlineCall): Promise<number> {
  const versions: AppVersions[] = [];
  const nodes = await forNodes(call, undefined, async (id, atNode, groups) => {
    try {
      if (groups.length > 0)
        await atNode(async (client, address) => {
          requireCommand(await client.status(address), 'compact');
          await client.compactLog(address, { timeout: call.namedTimeout ?? SNAPSHOT_TIMEOUT_MS });
          const { appVersions } = await client.status(address);
          if (appVersions !== undefined) versions.push(appVersions);
          return [];
        });
      return { id };
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      return { id, error: error.message };
    }
  });
  const isComplete = nodes.every(({ error }) => error === undefined);
  const oldest = isComplete && versions.length > 0 ? Math.min(...versions.map((each) => each.oldestNeeded)) : undefined;
  call.show(
    () => [
      ...nodes.map(({ id, error }) => `${id}: ${error ?? 'compacted'}`),
      ...(oldest === undefined
        ? []
        : [`the app's code must keep the versions from ${oldest} on, and those of your backups`]),
    ],
    () => ({ nodes, oldestVersionNeeded: oldest }),
  );
  return isComplete ? EXIT.ok : EXIT.failed;
}

export function compactCommand(calls: Calls): Command {
  return new Command('compact')
    .description('make each node take a snapshot and drop its log, so that the app can drop old versions')
    .action(calls.online(compact));
}
