import { setTimeout as sleep } from 'node:timers/promises';
import type { Terminal } from '@lolraft/cli';
import { MAX_LOAD_STALL, type Observation, phaseOf, progressText } from '@lolraft/raft-client/internal';
import { progressOn } from './progress.js';

/** Milliseconds between two surveys. */
const RETRY_MS = 200;

export interface ObservedMember extends Observation {
  readonly id: string;
}

/** One survey of a wait. */
export interface Round {
  readonly isDone: boolean;
  readonly members: readonly ObservedMember[];
  /** How far the whole cluster has come. It is shown while no member has progress of its own. */
  readonly progress?: string | undefined;
}

interface WaitOptions {
  /** The entry that the members must have applied. */
  readonly index?: number;
  /** Milliseconds for which the wait goes on while no member makes progress. */
  readonly idleTimeout: number;
  /** The end of the whole command, as a value of `performance.now()`. */
  readonly deadline: number;
}

/**
 * The wait of every command for members that are on their way to serving. It shows their progress. An app reports none
 * while it installs a snapshot, so only the deadline limits that.
 * @returns The last round, which is not done after a timeout.
 */
export async function awaitServing<R extends Round>(
  terminal: Terminal,
  { index, idleTimeout, deadline }: WaitOptions,
  survey: () => Promise<R>,
): Promise<R> {
  let activeAt = performance.now();
  let shown = '';
  const show = progressOn(terminal);
  try {
    for (;;) {
      const round = await survey();
      if (round.isDone) return round;
      const now = performance.now();
      // A member that repeats a failing fetch makes no progress.
      const members = round.members.filter(({ status }) => status?.snapshot.blocksReplica !== true);
      const line = progressLine(members, index) || (round.progress ?? '');
      const isInstalling = members.some(({ status }) => status?.snapshot.activity === 'installing');
      if (isInstalling || (line !== '' && line !== shown)) activeAt = now;
      const isLoading = members.some((member) => phaseOf(member, index) === 'loading');
      const timeout = Math.max(idleTimeout, isLoading ? MAX_LOAD_STALL : 0);
      if (line !== shown || !terminal.isWatched) show(line || undefined);
      shown = line;
      if (now >= Math.min(deadline, activeAt + timeout)) return round;
      await sleep(RETRY_MS);
    }
  } finally {
    if (shown !== '') terminal.progress(undefined);
  }
}

function progressLine(members: readonly ObservedMember[], index: number | undefined): string {
  return members
    .flatMap((member) => {
      const text = progressText(member, index);
      return text === undefined ? [] : `${member.id} ${text}`;
    })
    .join(', ');
}
