import { wholeNumber } from '@lolraft/cli/internal';
import type { RestoreTarget } from '@lolraft/node/internal';
import type { Command } from 'commander';

/** A point of an archive. */
export interface PointFlags {
  readonly at?: string;
  readonly before?: string;
  readonly cluster?: string;
}

export function withPointOptions(command: Command): Command {
  return command
    .option('--at <date>', 'the state of the archive at this date, such as 2030-01-31T12:00:00Z (default: the latest)')
    .option('--before <index>', 'or its state just before this entry')
    .option('--cluster <id>', 'the name or id of the cluster, if the archive has several');
}

export function targetOf({ at, before, cluster }: PointFlags): Required<RestoreTarget> {
  return { at, cluster, before: before === undefined ? undefined : wholeNumber(before, '--before') };
}
