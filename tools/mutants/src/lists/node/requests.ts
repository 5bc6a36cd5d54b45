import { mutantsOf, type Mutant } from '../../mutant.js';

const node = mutantsOf('packages/raft-core/src/node');
const client = mutantsOf('packages/raft-client/src');
const kit = mutantsOf('packages/transport-kit/src');
const raftctl = mutantsOf('apps/raftctl/src/offline');

/** Faults that commit something other than the request, or stop all commits. */
export const REQUESTS: readonly Mutant[] = [
  node('queued-read-is-not-copied', 'J1', 'group/group-reads', 'payload: copyBytes(payload),', 'payload,'),
  node(
    'membership-request-is-not-copied',
    'J1',
    'group/group',
    "const request = copyRequest({ type: 'changeMembership', group: this.id, changes, expected, force } as const);",
    "const request = { type: 'changeMembership', group: this.id, changes, expected, force } as const;",
  ),
  client(
    'call-awaiting-a-leader-is-not-copied',
    'J1',
    'calls/calls',
    'this.#begin(copyRequest(request), ',
    'this.#begin(request, ',
  ),
  kit(
    'call-awaiting-the-socket-is-not-copied',
    'J1',
    'client/pipelined-client',
    'this.#call(copyRequest(request),',
    'this.#call(request,',
  ),
  kit(
    'the-memory-of-an-unsent-frame-is-used-again',
    'J1',
    'connection/connection',
    ' && this.#isDrained) this.#memory.release();',
    ') this.#memory.release();',
  ),
  kit(
    'the-memory-of-frames-is-used-again-with-every-channel',
    'J1',
    'connection/connection',
    'this.channel.freesFrames === true && ',
    '',
  ),
  node(
    'entry-over-the-message-limit-is-appended',
    'rule 18',
    'group/group-writes',
    'if (payload.length > carried)',
    'if (payload.length > carried * 1e9)',
  ),
  node(
    'entry-over-a-peer-limit-is-appended',
    'rule 18',
    'host/host',
    'if (this.#peers.has(peer)) limit = Math.min(limit, bytes);',
    'if (this.#peers.has(peer)) limit = Math.min(limit, bytes * 1e9);',
  ),
  node(
    'settings-over-the-message-limit-are-accepted',
    'rule 18',
    'message-size',
    'if (value > max)',
    'if (value > max * 1e9)',
  ),
  node(
    'full-session-table-refuses-commands-that-free-capacity',
    'rule 15, rule 18',
    'group/session-capacity',
    'return window === 1 ? undefined : this.#refuse(this.#usage());',
    'return this.#refuse(this.#usage());',
  ),
  node(
    'sessions-have-no-reserved-slot',
    'rule 15, rule 18',
    'group/session-capacity',
    'return sessions + sequences + coming;',
    'return 0 * sessions + sequences + coming;',
  ),
  node(
    'session-limit-is-lowered-below-usage',
    'rule 15, rule 18',
    'group/session-capacity',
    'else if (inUse(usage) <= limit)',
    'else if (inUse(usage) <= limit * 1e9)',
  ),
  client(
    'busy-client-misses-a-smaller-window',
    'rule 15',
    'leader/leader-calls',
    'session.window = error.sessionWindow;',
    '',
  ),
  raftctl(
    'a-recovered-log-begins-with-its-newest-settings',
    'rule 15',
    'recovery/recover',
    'const first = withSettingsOf(configuration, snapshot.configuration);',
    'const first = configuration;',
  ),
  raftctl(
    'damaged-entries-are-recovered',
    'rule 16',
    'recovery/survivor',
    'if (entry.problem !== undefined) break;',
    'if (entry.header === undefined) break;',
  ),
];
