import type { RaftNode } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';

/** How long a node has no leader before it logs a warning. */
const NO_LEADER_WARNING_MS = 5_000;

/** Logs the conditions that keep a node from working. Returns a function that stops the logging. */
export function logWarnings(
  { id, events }: Pick<RaftNode<unknown, unknown>, 'id' | 'events'>,
  members: Readonly<Record<string, string>>,
  log: (line: string) => void,
): () => void {
  const connected = new Set<string>();
  const warnOfNoLeader = (): void => {
    const missing = Object.entries(members).filter(([each]) => each !== id && !connected.has(each));
    const peers = missing.map(([each, address]) => `${each} (${address})`).join(', ');
    log(`there is no leader yet, and writes wait${peers === '' ? '' : `: not connected with ${peers}`}`);
  };
  const arm = (): NodeJS.Timeout => setTimeout(warnOfNoLeader, NO_LEADER_WARNING_MS).unref();
  let timer: NodeJS.Timeout | undefined = arm();
  let awaitsSnapshot = false;
  const unsubscribes = [
    events.on('peerUp', ({ peer }) => void connected.add(peer)),
    events.on('peerDown', ({ peer }) => void connected.delete(peer)),
    events.on('state', ({ leader }) => {
      if (leader === undefined) timer ??= arm();
      else {
        clearTimeout(timer);
        timer = undefined;
      }
    }),
    events.on('stopped', ({ error }) => {
      // A stopped node learns of no leader, though there may be one.
      clearTimeout(timer);
      log(`this node has stopped: ${error.message}`);
    }),
    events.on('snapshotFailed', ({ what, error }) => {
      log(`a snapshot failed (${what}), and is tried again if needed: ${errorMessage(error)}`);
      awaitsSnapshot ||= what === 'read' || what === 'fetch';
    }),
    events.on('snapshotInstalled', ({ index }) => {
      if (awaitsSnapshot) log(`snapshot installed: the node has the state of entry ${index}`);
      awaitsSnapshot = false;
    }),
    events.on('diverged', ({ message }) => log(message)),
    events.on('repaired', ({ message }) => log(message)),
    events.on('diskFull', ({ full }) => {
      log(full ? 'the disk is full: writes are refused' : 'the disk has free space again');
    }),
  ];
  return () => {
    clearTimeout(timer);
    for (const unsubscribe of unsubscribes) unsubscribe();
  };
}
