import { hostOfReplica, CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import type { Call } from '../command.js';

/** Notes and returns the nodes that lack the wanted version: by default the highest of any node or this build. */
export function noteHeldBack(
  { json, terminal }: Call,
  members: readonly { readonly id: string; readonly max: number | undefined }[],
  wanted: number | undefined,
): string[] {
  const known = [...new Set(members.flatMap(({ max }) => max ?? []))];
  const [lowest, highest] = [Math.min(...known), wanted ?? Math.max(CLUSTER_VERSION_MAX, ...known)];
  const behind = members.filter(({ max = highest }) => max < highest);
  const ids = [...new Set(behind.map(({ id }) => hostOfReplica(id)))].sort();
  if (ids.length > 0 && !json)
    terminal.note(
      `raftctl: held back at version ${lowest} by ${ids.join(', ')}: for ${highest}, upgrade each and run this again`,
    );
  return ids;
}
