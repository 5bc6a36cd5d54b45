import type { Command } from 'commander';
import { appVersionCommand } from './versions/app-version.js';
import type { Calls } from '../command.js';
import { changeCommands } from './members/change-commands.js';
import { completeRestoreCommand } from './members/group-restore.js';
import { canStopCommand } from './can-stop-command.js';
import { compactCommand } from './compact-command.js';
import { keepCommand } from './keep-command.js';
import { statusCommands } from './status-commands.js';
import { metricsCommand } from './metrics-command.js';
import { planCommands } from './members/plan-commands.js';
import { settingsCommands } from './settings-commands.js';
import { transferCommand } from './transfer-command.js';
import { shardsCommand } from './shards/shards-commands.js';
import { snapshotCommand } from './snapshot-commands.js';
import { versionCommand } from './version-commands.js';

/** The commands that talk to a cluster. */
export function onlineCommands(calls: Calls): Command[] {
  return [
    ...statusCommands(calls),
    canStopCommand(calls),
    metricsCommand(calls),
    ...changeCommands(calls),
    ...planCommands(calls),
    transferCommand(calls),
    ...settingsCommands(calls),
    versionCommand(calls),
    appVersionCommand(calls),
    shardsCommand(calls),
    snapshotCommand(calls),
    completeRestoreCommand(calls),
    compactCommand(calls),
    keepCommand(calls),
  ];
}
