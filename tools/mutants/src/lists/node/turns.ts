import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const kit = mutantsOf('packages/transport-kit/src');
const proto = mutantsOf('packages/proto-kit/src');

/** Faults in batching the commands of one event loop iteration. */
export const TURNS: readonly Mutant[] = [
  {
    name: 'queued-messages-use-the-next-connection',
    breaks: 'a group at rest finds out that it has no leader',
    // Either place alone keeps the messages off the next connection.
    edits: ['this.#liveness.peerDown', 'this.#peersUp.add'].map((next) => ({
      file: 'packages/raft-core/src/node/host/host.ts',
      find: `this.#outbox.drop(peer.node);\n        ${next}`,
      replace: next,
    })),
  },
  core(
    'a-nearer-deadline-waits-for-the-next-turn',
    'a group is called by its deadline',
    'node/host/scheduler',
    'if (!this.#isInTurn) this.ask();',
    'if (!this.#isInTurn && this.#closed) this.ask();',
  ),
  core(
    'entries-that-are-held-back-wait-for-the-next-write',
    'a follower catches up',
    'consensus/replication/append-delay',
    'l.appendAt = Math.min(l.appendAt, dueAt);',
    '',
  ),
  core(
    'entries-that-are-held-back-are-compacted',
    'a follower catches up',
    'consensus/snapshots/snapshots',
    "p.state !== 'replicate' || !p.isSpare",
    "p.state !== 'replicate' || p.isSpare",
  ),
  core(
    'held-entries-on-disk-are-compacted',
    'a follower catches up',
    'consensus/snapshots/snapshots',
    'limit = Math.min(limit, sent)',
    'limit = Math.max(limit, sent)',
  ),
  core(
    'commands-are-proposed-twice',
    'C3',
    'node/group/group-writes',
    'const effects = stepConsensus(draft);\n    draft.clear();\n    ',
    'const effects = stepConsensus(draft);\n    ',
  ),
  core(
    'overwritten-proposal-keeps-its-position',
    'design 5: every call settles',
    'node/group/proposals',
    '      callers.splice(kept);\n',
    '',
  ),
  core(
    'refused-command-takes-the-position-of-another',
    'rule 20',
    'model/entry-draft',
    'this.#bytes.copyWithin(end, from, to);',
    'void from;',
  ),
  core(
    'replaced-handler-is-still-called',
    'a wrapper of a handler sees every call',
    'ports/call-handler',
    'respond !== undefined && handlers.onCall === onCall',
    'respond !== undefined',
  ),
  kit(
    'second-response-replaces-the-first',
    'a call ends once',
    'server/pending-response',
    '  this.#queue = undefined;\n  ',
    '',
  ),
  kit(
    'responses-are-sent-from-within-the-core',
    'no handler is called from within another',
    'server/pending-response',
    'queueMicrotask(this.#deliverAll);',
    'this.#deliverAll();',
  ),
  proto(
    'an-inner-message-stays-where-a-longer-one-began',
    'what is sent is what was meant',
    'wire-writer',
    'if (width !== reserved) {',
    'if (width > reserved) {',
  ),
];
