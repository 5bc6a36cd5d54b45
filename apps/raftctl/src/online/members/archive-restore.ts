// The imports are static and named, so that the bundle of the online commands has only these parts of the packages.
import { dateOfEntry } from '@lolraft/app/internal';
import { wholeNumber } from '@lolraft/cli';
import { openBucket } from '@lolraft/cli/backup';
import { findRestorePoint, isArchive, openArchive } from '@lolraft/node/internal';
import type { OnlineCall } from '../../command.js';
import type { InitResult } from './cluster-init.js';
import { ClusterRestore } from './cluster-restore.js';

export interface TargetFlags {
  readonly at?: string;
  readonly before?: string;
  readonly cluster?: string;
}

/** Undefined if `from` names a file. */
export async function restoreIfArchive(call: OnlineCall<TargetFlags>, from: string): Promise<InitResult | undefined> {
  if (!isArchive(from, '--from')) return undefined;
  const { terminal } = call;
  const { at, before, cluster } = call.options;
  using opened = await openArchive(from, openBucket);
  const point = await findRestorePoint(
    opened.archive,
    { at, before: before === undefined ? undefined : wholeNumber(before, '--before'), cluster },
    {
      dateOf: dateOfEntry,
      onProgress: (text) => terminal.progress(text),
      warn(text) {
        terminal.progress(undefined);
        terminal.note(`raftctl: warning: ${text}`);
      },
    },
  ).finally(() => terminal.progress(undefined));
  if (!call.json) terminal.note(`raftctl: restoring ${point.description}. The node logs its progress`);
  return await new ClusterRestore(call, { bytes: point.read(), size: point.size }).run();
}
