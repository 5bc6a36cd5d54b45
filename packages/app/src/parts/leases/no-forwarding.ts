import type { CallContext } from '@lolraft/raft-core';

/** The call context for a leader's own commands. They are appended on this node or fail, and are never forwarded. */
export const NO_FORWARDING: CallContext = {
  signal: new AbortController().signal,
  remaining: undefined,
  traceparent: undefined,
  credential: undefined,
  forwarded: true,
};
