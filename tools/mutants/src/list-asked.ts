import { mutantsOf, type Mutant } from './mutant.js';

const node = mutantsOf('packages/raft-core/src/node');
const client = mutantsOf('packages/raft-client/src');
const kit = mutantsOf('packages/transport-kit/src');
const raftctl = mutantsOf('apps/raftctl/src/offline');

/** Faults that commit something other than the request, or stop all commits. */
export const ASKED: readonly Mutant[] = [
  node('a-waiting-read-is-the-memory-of-its-caller', 'J1', 'group-reads', 'payload: copyBytes(payload),', 'payload,'),
  node(
    'a-change-of-members-is-the-memory-of-its-caller',
    'J1',
    'group',
    "const request = copyRequest({ type: 'changeMembership', group: this.id, changes, expected, force } as const);",
    "const request = { type: 'changeMembership', group: this.id, changes, expected, force } as const;",
  ),
  client(
    'a-call-that-waits-for-a-leader-is-the-memory-of-its-caller',
    'J1',
    'calls',
    'this.#begin(copyRequest(request), ',
    'this.#begin(request, ',
  ),
  kit(
    'a-call-that-waits-for-the-socket-is-the-memory-of-its-caller',
    'J1',
    'pipelined-client',
    'this.#call(copyRequest(request),',
    'this.#call(request,',
  ),
  kit(
    'the-memory-of-an-unsent-frame-is-used-again',
    'J1',
    'connection',
    'this.#memory.release(this.#isDrained)',
    'this.#memory.release(true)',
  ),
  kit(
    'the-memory-of-frames-is-used-again-with-every-channel',
    'J1',
    'connection',
    'this.channel.freesFrames === true && ',
    '',
  ),
  node(
    'what-no-message-can-carry-is-appended',
    'rule 18',
    'group-writes',
    'if (payload.length > carried)',
    'if (payload.length > carried * 1e9)',
  ),
  node(
    'what-a-peer-cannot-receive-is-appended',
    'rule 18',
    'host',
    'if (this.#peers.has(peer)) most = Math.min(most, bytes);',
    'if (this.#peers.has(peer)) most = Math.min(most, bytes * 1e9);',
  ),
  node(
    'settings-with-which-nothing-can-be-sent-are-taken',
    'rule 18',
    'carried',
    'if (value > most)',
    'if (value > most * 1e9)',
  ),
  node(
    'a-full-table-of-sessions-refuses-what-would-make-room',
    'rule 15, rule 18',
    'session-room',
    'return window === 1 ? undefined : this.#refuse(this.#use());',
    'return this.#refuse(this.#use());',
  ),
  node(
    'sessions-have-no-place-of-their-own',
    'rule 15, rule 18',
    'session-room',
    'return sessions + sequences + coming;',
    'return 0 * sessions + sequences + coming;',
  ),
  node(
    'the-table-of-sessions-is-made-smaller-than-what-is-in-it',
    'rule 15, rule 18',
    'session-room',
    'else if (inUse(use) <= limit)',
    'else if (inUse(use) <= limit * 1e9)',
  ),
  client(
    'a-busy-client-never-hears-of-a-smaller-window',
    'rule 15',
    'leader-calls',
    'session.window = error.sessionWindow;',
    '',
  ),
  raftctl(
    'a-recovered-log-begins-with-its-newest-settings',
    'rule 15',
    'recover',
    'const first = withAgreement(configuration, snapshot.configuration);',
    'const first = configuration;',
  ),
  raftctl(
    'damaged-entries-are-recovered',
    'rule 16',
    'survivor',
    'if (entry.problem !== undefined) break;',
    'if (entry.header === undefined) break;',
  ),
];
