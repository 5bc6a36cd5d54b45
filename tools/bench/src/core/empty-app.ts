import type { AppliedCommand, RaftApp } from '@lolraft/raft-core';

const NOTHING = new Uint8Array(0);

/** A no-op state machine, so that only the protocol is measured. */
export const emptyApp: RaftApp = {
  apply: (commands: readonly AppliedCommand[]) => commands.map(() => NOTHING),
  query: () => NOTHING,
  install: () => undefined,
};
