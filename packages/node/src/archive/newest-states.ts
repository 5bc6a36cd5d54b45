// A restore may go back before later states of its cluster. An app that must not repeat their numbers reads them here.
import type { Archive } from '@lolraft/raft-core';
import { errorMessage, raceAbort, openResource } from '@lolraft/raft-core/internal';
import { historyText, type ListedHistory, listRecords, rootOf } from './histories.js';
import { type ClusterLabel, isSameCluster } from './history-record.js';

/** Milliseconds after which the archive counts as unreadable. A file must be restorable while the archive is down. */
const TIMEOUT = 15_000;

/** Tests the state of a backup, and should read only its start. @throws if it cannot read the state. */
export type StateTest = (state: AsyncIterable<Uint8Array>) => Promise<boolean>;

export interface StateSearch {
  /** The first history that passes the test, for messages. */
  readonly found: string | undefined;
  /** What could not be tested, and why. */
  readonly unread: readonly string[];
}

/** What is being restored. */
export interface RestoredCluster {
  readonly label: ClusterLabel | undefined;
  /** The history of the state, known if the state comes from an archive. */
  readonly history: string | undefined;
}

/** Tests the newest backup of each history that may belong to the restored cluster. */
export async function searchNewestStates(
  archives: readonly Archive[],
  restored: RestoredCluster,
  test: StateTest,
  signal: AbortSignal,
): Promise<StateSearch> {
  const unread: string[] = [];
  const attempt = async <T>(what: string, read: (limited: AbortSignal) => Promise<T>): Promise<T | undefined> => {
    const limited = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT)]);
    try {
      return await raceAbort(read(limited), limited);
    } catch (error) {
      if (signal.aborted) throw error;
      unread.push(`${what} cannot be read (${errorMessage(error)})`);
      return undefined;
    }
  };
  let hasSource = restored.history === undefined;
  for (const archive of archives) {
    const all = (await attempt(archive.location, (limited) => listRecords(archive, limited))) ?? [];
    hasSource ||= all.some(({ id }) => id === restored.history);
    for (const history of relatedHistories(all, restored)) {
      const name = `the history ${historyText(history)} in ${archive.location}`;
      const [newest] = history.backups;
      if (newest === undefined) unread.push(`${name} has no backup`);
      else if (await attempt(name, (limited) => testBackup(archive.get(newest.name, limited), test)))
        return { found: name, unread };
    }
  }
  if (!hasSource) unread.push('this node cannot read the archive that the backup comes from');
  return { found: undefined, unread };
}

/** The histories that may be of the restored cluster, and all that share an ancestor with one of those. */
function relatedHistories(all: readonly ListedHistory[], { label, history }: RestoredCluster): ListedHistory[] {
  const source = all.find(({ id }) => id === history)?.record;
  const mayBeOwn = ({ id, record }: ListedHistory): boolean =>
    id === history ||
    record?.name === undefined ||
    isSameCluster(record, { name: label?.name ?? record.name, app: label?.app }) ||
    isSameCluster(record, source);
  const roots = new Set(all.filter(mayBeOwn).map(rootOf));
  return all.filter((each) => roots.has(rootOf(each)));
}

async function testBackup(bytes: AsyncIterable<Uint8Array>, test: StateTest): Promise<boolean> {
  const { state, close } = await openResource(bytes);
  try {
    return await test(state);
  } finally {
    await close();
  }
}
