// A restored cluster begins a history of its own, which a repeated command then chooses. The earlier run has sent the
// same target of that history's parent.
import { dateOfEntry } from '@lolraft/app/internal';
import { findClusterPoint, listHistories, requestFor, withRequest } from '@lolraft/node/internal';
import { type Archive, CorruptionError, InvalidArgumentError } from '@lolraft/raft-core';
import type { BackupStream } from './cluster-restore.js';

type Target = Parameters<typeof findClusterPoint>[1] & Parameters<typeof requestFor>[1];

/** @param history The history that this run has chosen. */
export function earlierPoint(archive: Archive, history: string, target: Target): BackupStream['earlier'] {
  return async (clusterId) => {
    if (!history.startsWith(`${clusterId}-`)) return undefined;
    const { parent } = (await listHistories(archive)).find(({ id }) => id === history) ?? {};
    if (parent === undefined) return undefined;
    // Nothing is restored from this point, so its warnings would mislead.
    const search = { dateOf: dateOfEntry, onProgress: () => undefined, warn: () => undefined };
    try {
      const point = await findClusterPoint(archive, { ...target, cluster: parent.id }, search);
      return withRequest(requestFor(point.history, target), point.read());
    } catch (error) {
      // No run can have restored a point that the parent lacks. The command then fails, because a cluster exists.
      if (error instanceof InvalidArgumentError || error instanceof CorruptionError) return undefined;
      throw error;
    }
  };
}
