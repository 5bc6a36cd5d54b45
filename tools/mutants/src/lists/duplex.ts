import { mutantsOf, type Mutant } from '../mutant.js';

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
    'credit-comes-back-for-what-nobody-has-read',
    'rule 18',
    'streams/inbox',
    'if (waiter === undefined) this.#buffered.push({ message, credit });',
    'if (waiter === undefined) { this.#buffered.push({ message, credit }); this.#read(credit); }',
  ),
  kit(
    'a-sender-without-credit-is-heard',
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
  kit(
    'the-newest-message-is-read-first',
    'port: messages come in order',
    'streams/inbox',
    'const first = this.#buffered.shift();',
    'const first = this.#buffered.pop();',
  ),
  kit(
    'an-error-overtakes-the-answers-before-it',
    'port: messages come in order',
    'client/client-duplex',
    'this.#responses.finish(message.error);',
    'if (message.error === undefined) this.#responses.finish();\n      else this.#responses.fail(message.error);',
  ),
  kit(
    'a-method-hears-nothing-of-a-caller-that-has-left-the-loop',
    'port: a call that ends frees everything',
    'client/client-duplex',
    'this.#deps.cancel(this);',
    'void 0;',
  ),
  kit(
    'the-messages-of-a-caller-that-has-left-are-not-put-away',
    'port: a call that ends frees everything',
    'client/client-duplex',
    'this.#pump.stop().catch(() => undefined);',
    '',
  ),
  kit(
    'a-method-that-waits-for-a-caller-who-has-gone-waits-for-ever',
    'port: a call that ends frees everything',
    'server/served-duplex',
    'this.messages.fail(reason);',
    '',
  ),
  kit(
    'a-message-is-sent-from-the-memory-of-its-caller',
    'section 4: decide where bytes are copied',
    'client/client-duplex',
    'bytes: copyBytes(bytes) });',
    'bytes });',
  ),
  kit(
    'an-answer-is-sent-from-the-memory-of-its-method',
    'section 4: decide where bytes are copied',
    'server/served-client',
    '{ ...item, bytes: copyBytes(item.bytes) }',
    '{ ...item }',
  ),
  kit(
    'what-methods-have-not-read-fills-the-memory',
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
    'whoever-may-read-may-talk',
    'port: a call needs the role of its method',
    'security/gate',
    'checkAgain();\n      const responses',
    'const responses',
  ),
  client(
    'half-of-what-a-caller-said-is-said-to-another-node',
    'rule 15: a retry is safe only where nothing was done',
    'calls/service-calls',
    'if (outgoing?.hasBegun === true)',
    'if (outgoing?.hasBegun === undefined && outgoing)',
  ),
  client(
    'who-leaves-a-silent-stream-waits-for-it',
    'section 5: everything settles',
    'calls/cancellable-generator',
    'this.#controller.abort();',
    '',
  ),
];
