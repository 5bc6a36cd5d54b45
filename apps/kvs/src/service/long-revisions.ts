// The part of a restore in rule 4 of `machine/state/new-revisions.ts`.
import type { AppBackup, NodeApp } from '@lolraft/cli/serve';
import { readHead } from '../machine/snapshot/decode-state.js';
import { restoredState } from '../machine/snapshot/restored-state.js';
import { LONG_REVISIONS } from '../machine/state/new-revisions.js';

type SearchArchives = Parameters<NonNullable<NodeApp['backupToRestore']>>[1];

/**
 * Whether the archive shows that the restored cluster has had long revisions. A history gets them with its first
 * command, which is applied before anything is archived. So each of its backups shows them, and its log adds nothing.
 */
export async function hasLongRevisions(search: SearchArchives, warn: (text: string) => void): Promise<boolean> {
  const { found, unread } = await search(async (state) => (await readHead(state)).revision >= LONG_REVISIONS);
  if (found !== undefined) warn(`new revisions have 16 digits, because ${found} has reached 10^14`);
  else if (unread.length > 0)
    warn(
      `${unread.join('; ')}. If the lost cluster had revisions of 16 digits, and the backup has not, ` +
        'restore again with --long-revisions',
    );
  return found !== undefined;
}

/** The first leader may be another member, so the decision is part of the restored state. */
export function withLongRevisions(backup: AppBackup): AppBackup {
  return { ...backup, restored: (state, reopen) => restoredState(state, reopen, LONG_REVISIONS) };
}
