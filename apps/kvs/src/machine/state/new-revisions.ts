// The revision at which a store resumes after an import, a restore or a forced recovery. Its first leader derives a
// number from its clock, and writes it to the log. The rules:
//
// 1. Revisions never fall, whatever the number is.
// 2. Applying the command depends only on its number and the store's revision, and is the same in all builds. So all
//    choices are the leader's, and released logs replay unchanged.
// 3. A *short* number grows by 35,000 a second, and stays below 10^14 until 2112, because Lua's JSON writes 14 digits.
//    It exceeds all revisions of a lost cluster that had short ones, and averaged fewer writes since it began.
// 4. A *long* number is the time in microseconds, which lol 0.3.0 and earlier always wrote. It also exceeds all long
//    revisions. The leader writes it if the store or its stored log has a long revision, if the operator demands it,
//    and if the leader lacks its state. A restore raises the state to `LONG_REVISIONS` if the archive has one.
// 5. Shards always get long numbers. A group may take over the keys of a lost one, whose revisions it cannot know.
import { CLUSTER_VERSION, type RestoreCommand } from '@lolraft/raft-core';
import {
  EARLIEST_DATE,
  encodeTimeCommand,
  invariant,
  readTimeCommand,
  tokenTime,
  trustedDate,
} from '@lolraft/raft-core/internal';

/** The first byte of the command. No message of Protocol Buffers and no envelope begins with it. */
const MARK = 1;

/** The first revision with 15 digits. */
export const LONG_REVISIONS = 1e14;
/** The short number at `EARLIEST_DATE`. It is above the revisions of an imported etcd, which may be years older. */
const FIRST_SHORT = 4e12;
const SHORT_PER_MS = 35;
/** The revisions that a store skips if it has reached the command's number: about a year of 35,000 writes a second. */
const GAP = 2 ** 40;

/**
 * The command that begins the log of a restored or recovered store. Clients cannot write it.
 * @param now in milliseconds since 1970.
 */
export function newRevisionsCommand(now: number, length: 'short' | 'long'): RestoreCommand {
  const number = length === 'long' ? tokenTime(now) : FIRST_SHORT + (trustedDate(now) - EARLIEST_DATE) * SHORT_PER_MS;
  invariant(number >= LONG_REVISIONS === (length === 'long'), 'a number of new revisions has the wrong length');
  return { payload: encodeTimeCommand(MARK, number), clusterVersion: CLUSTER_VERSION };
}

/** The number in a command from `newRevisionsCommand`; undefined for every other command. */
export function readNewRevisions(payload: Uint8Array): number | undefined {
  return readTimeCommand(MARK, payload);
}

/** The revision at which the store resumes. By rule 2, it must never change. @param time the command's number. */
export function firstNewRevision(revision: number, time: number): number {
  // A revision above the time means a wrong clock, or more writes than rule 3 allows. The time still tells two restores
  // apart.
  return time > revision ? time : revision + GAP + (time % GAP);
}
