import { INCOMPLETE_HISTORY, type Start, nextStart, newestHistory, trustedHistory } from '../model/incarnation.js';
import { decodeNotes, encodeNotes, isReadable, type Notes } from '../model/notes.js';
import type { RaftStorage, StoredGroup, StoredState } from '../ports/storage.js';

/** The notes of each group that this build can read and that is not being removed. */
function notesOf({ groups }: StoredState): Map<StoredGroup, Notes> {
  const readable = groups.filter(({ notes }) => isReadable(notes));
  const all = readable.map((group) => [group, decodeNotes(group.notes)] as const);
  return new Map(all.filter(([, { removing }]) => removing !== true));
}

/** Writes the changed notes, and returns the state with them. */
async function rewrite(
  storage: RaftStorage,
  stored: StoredState,
  all: ReadonlyMap<StoredGroup, Notes>,
  change: Partial<Notes>,
): Promise<StoredState> {
  const changed = new Map([...all].map(([{ group }, notes]) => [group, encodeNotes({ ...notes, ...change })]));
  if (changed.size > 0) await storage.write([...changed].map(([group, notes]) => ({ group, notes })));
  const groups = stored.groups.map((group) => {
    const notes = changed.get(group.group);
    return notes === undefined ? group : { ...group, notes };
  });
  return { ...stored, groups };
}

export interface RecordedStart {
  readonly start: Start;
  /** The `history` of the node's handshakes. */
  readonly shown: readonly number[] | undefined;
  /** With the new notes. */
  readonly stored: StoredState;
  /** Takes the start out of the history. Only if the node has never listened, so that no peer can have met it. */
  readonly undo: () => Promise<void>;
}

/**
 * Draws the incarnation of this start, and adds it to the store's history before any peer can meet it. Each group's
 * notes hold the history from the group's first write on, since any group may be removed.
 * @param startsWithGroups Whether the host creates its missing groups before it listens, and has at least one then.
 */
export async function recordStart(
  storage: RaftStorage,
  stored: StoredState,
  startsWithGroups: boolean,
  random: () => number,
): Promise<RecordedStart> {
  const all = notesOf(stored);
  const kept = newestHistory([...all.values()].map(({ history }) => history));
  const isUnused = stored.groups.length === 0 && stored.removed?.length === 0;
  // The history has gone with the last group.
  const isLost = all.size === 0 && !isUnused;
  const start = nextStart(stored.opened, isLost ? INCOMPLETE_HISTORY : kept, random);
  const { history } = start;
  if (history === undefined) return { start, shown: undefined, stored, undo: async () => undefined };
  // A start that is shown but not durable would get the store refused after a crash.
  const isDurable = all.size > 0 || startsWithGroups;
  return {
    start,
    shown: isDurable ? history.starts : isUnused ? [] : undefined,
    stored: await rewrite(storage, stored, all, { history }),
    undo: async () => {
      await rewrite(storage, stored, all, { history: kept });
    },
  };
}

/**
 * Makes a stopped node's store the newest of its copies: it starts again, and its peers accept it.
 * @returns Whether any group had stopped for good.
 */
export async function trustStore(storage: RaftStorage): Promise<boolean> {
  const stored = await storage.load();
  const all = notesOf(stored);
  const history = trustedHistory(newestHistory([...all.values()].map((notes) => notes.history)));
  await rewrite(storage, stored, all, { history, outdated: false, refusal: undefined });
  return [...all.values()].some(({ outdated }) => outdated === true);
}
