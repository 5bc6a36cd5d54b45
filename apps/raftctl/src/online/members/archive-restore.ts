import { dateOfEntry } from '@lolraft/app/internal';
import { openBucket } from '@lolraft/cli/backup/internal';
import { findClusterPoint, isArchive, openArchive, requestFor, withRequest } from '@lolraft/node/internal';
import type { OnlineCall } from '../../command.js';
import { ClusterInit, type InitResult } from './cluster-init.js';
import { ClusterRestore } from './cluster-restore.js';
import { earlierPoint } from './earlier-point.js';
import { type PointFlags, targetOf } from '../../point-options.js';

export interface TargetFlags extends PointFlags {
  readonly acceptDifferences?: true;
  readonly migrate?: true;
}

/** Restores the cluster from an archive. Returns undefined if `from` names a file. */
export async function restoreIfArchive(call: OnlineCall<TargetFlags>, from: string): Promise<InitResult | undefined> {
  if (!isArchive(from, '--from')) return undefined;
  const { terminal } = call;
  const target = { ...call.options, ...targetOf(call.options) };
  const warn = (text: string): void => {
    terminal.progress(undefined);
    terminal.note(`raftctl: warning: ${text}`);
  };
  using opened = await openArchive(from, openBucket);
  const init = new ClusterInit(call);
  const waiting = await Promise.all(call.endpoints.map((address) => init.waitingAt(address)));
  const point = await findClusterPoint(opened.archive, target, {
    label: { name: waiting.find((node) => node !== undefined)?.name },
    dateOf: dateOfEntry,
    onProgress: (text) => terminal.progress(text),
    warn,
  }).finally(() => terminal.progress(undefined));
  if (!call.json) terminal.note(`raftctl: restoring ${point.description}. The node logs its progress`);
  const read = (): AsyncIterable<Uint8Array> => withRequest(requestFor(point.history, target), point.read());
  const earlier = earlierPoint(opened.archive, point.history, target);
  return await new ClusterRestore(call, { read, size: point.size, earlier }).run();
}
