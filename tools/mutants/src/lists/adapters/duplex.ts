import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const kit = mutantsOf('packages/transport-kit/src');
const client = mutantsOf('packages/raft-client/src');

/** Faults of calls that stream both ways. */
export const DUPLEX: readonly Mutant[] = [
  core(
    'a-method-waits-for-its-caller-on-a-node-that-closes',
    'section 5: everything settles, close() ends everything it began',
    'node/calls/mounts',
    'method.handle(abortable(messages, call.signal, asError), call)',
    'method.handle(abortable(messages, undefined, asError), call)',
  ),
  core(
    'two-methods-of-one-name',
    'port: a call reaches the method that it names',
    'model/service-description',
    'if (duplicate !== undefined) throw',
    'if (duplicate === name) throw',
  ),
  kit(
    'credit-returns-for-unread-messages',
    'rule 18',
    'streams/inbox',
    'this.#queue.push(message, credit);',
    'if (!this.#queue.hasWaitingReader) this.#read(credit); this.#queue.push(message, credit);',
  ),
  kit(
    'sender-without-credit-is-accepted',
    'rule 18',
    'streams/inbox',
    'if (this.#credit <= 0) throw',
    'if (this.#credit <= -Infinity) throw',
  ),
  kit(
    'a-sender-takes-no-notice-of-its-credit',
    'rule 18',
    'streams/pump',
    'if (this.#credit <= 0 || !this.#sink.hasCapacity()) {',
    'if (!this.#sink.hasCapacity()) {',
  ),
  core(
    'the-newest-message-is-read-first',
    'port: messages come in order',
    'internal/async-queue',
    'const first = this.#buffer.shift();',
    'const first = this.#buffer.pop();',
  ),
  kit(
    'error-overtakes-earlier-responses',
    'port: messages come in order',
    'client/client-duplex',
    'this.#responses.finish(message.error);',
    'if (message.error === undefined) this.#responses.finish();\n      else this.#responses.fail(message.error);',
  ),
  kit(
    'method-misses-that-its-caller-left-the-loop',
    'port: a call that ends frees everything',
    'client/client-duplex',
    'this.#deps.cancel(this);',
    'void 0;',
  ),
  kit(
    'iterator-of-a-departed-caller-is-not-closed',
    'port: a call that ends frees everything',
    'client/client-duplex',
    'this.#pump.stop().catch(() => undefined);',
    '',
  ),
  kit(
    'method-waits-forever-for-a-departed-caller',
    'port: a call that ends frees everything',
    'server/served-duplex',
    'this.messages.fail(reason);',
    '',
  ),
  kit(
    'duplex-message-is-not-copied',
    'section 4: decide where bytes are copied',
    'client/client-duplex',
    'bytes: copyBytes(bytes) });',
    'bytes });',
  ),
  kit(
    'duplex-response-is-not-copied',
    'section 4: decide where bytes are copied',
    'server/served-client',
    '{ ...item, bytes: copyBytes(item.bytes) }',
    '{ ...item }',
  ),
  kit(
    'unread-messages-are-not-bounded',
    'rule 18',
    'server/served-client',
    'if (this.#unread > 0 && this.#cost',
    'if (this.#unread < 0 && this.#cost',
  ),
  kit(
    'an-older-node-gets-what-it-cannot-read',
    'port: old and new work together',
    'client/pipelined-client',
    'this.#features.duplex !== true',
    'this.#features.duplex === false',
  ),
  kit(
    'read-role-allows-any-duplex-call',
    'port: a call needs the role of its method',
    'security/gate',
    'checkAgain();\n      const responses',
    'const responses',
  ),
  client(
    'started-duplex-call-is-retried-on-another-node',
    'rule 15: a retry is safe only if nothing was done',
    'calls/service-calls',
    'if (outgoing?.hasBegun === true)',
    'if (outgoing?.hasBegun === undefined && outgoing)',
  ),
  core(
    'leaving-a-silent-stream-blocks',
    'section 5: everything settles',
    'internal/cancellable-generator',
    'this.#controller.abort();',
    '',
  ),
];
