import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const wire = mutantsOf('packages/raft-wire/src');
const client = mutantsOf('packages/raft-client/src');

/** Faults of services that an app mounts next to the built-in ones. */
export const SERVICES: readonly Mutant[] = [
  core(
    'calls-of-services-are-not-bounded',
    'rule 18',
    'node/calls/mounts',
    'if (open.size >= limit) throw',
    'if (open.size >= 2 * limit) throw',
  ),
  core(
    'failed-stream-keeps-its-slot',
    'rule 18',
    'node/calls/mounts',
    `        } catch (error) {
          end();
          throw error;
        }
        end();`,
    `        } catch (error) {
          throw error;
        }
        end();`,
  ),
  core(
    'method-is-not-aborted-with-its-node',
    'section 5: everything settles, close() ends everything it began',
    'node/calls/mounts',
    "for (const call of calls) call.abort(new ClosedError('the node', 'unknown'));",
    '',
  ),
  core(
    'method-is-not-aborted-with-its-caller',
    'port: the signal fires when the caller gave up',
    'node/calls/mounts',
    'else this.#removeListener = linkSignal(signal, controller);',
    '',
  ),
  core(
    'stream-is-called-as-unary',
    'port: an unknown method is reported',
    'model/service-description',
    'return found?.kind === kind ?',
    'return found !== undefined ?',
  ),
  core(
    'an-app-may-take-the-name-of-our-service',
    'port: an app does not respond for the node',
    'model/service-description',
    'if (RESERVED.test(name)) throw',
    'if (RESERVED.test(name) && methods.Raft !== undefined) throw',
  ),
  core(
    'a-call-of-a-service-is-taken-for-harmless',
    'section 5: an unknown outcome is reported as unknown',
    'model/service',
    "  'query',\n  'status',\n",
    "  'query',\n  'invoke',\n  'status',\n",
  ),
  wire(
    'the-outcome-of-an-apps-error-is-lost',
    'section 5: the same over every wire',
    'error/wire-error',
    'Object.assign(error, { appCode, details },',
    "Object.assign(error, { appCode, details, outcome: 'not_applied' },",
  ),
  wire(
    'the-request-of-a-service-is-a-view-of-the-frame',
    'section 4: decide where bytes are copied',
    'service/request-codec',
    `    method: printable('the name of a method', method, MAX_SERVICE_NAME),
    payload: ownBytes(plainBytes(payload)),`,
    `    method: printable('the name of a method', method, MAX_SERVICE_NAME),
    payload: plainBytes(payload),`,
  ),
  client(
    'calls-of-services-are-repeated-in-doubt',
    'rule 15: a retry is safe only if nothing was done',
    'calls/service-calls',
    'calls.make(request, options, idempotent, ',
    'calls.make(request, options, !leader || idempotent !== undefined, ',
  ),
  client(
    'streams-of-services-begin-again-in-doubt',
    'rule 15: a retry is safe only if nothing was done',
    'calls/service-calls',
    'const decision = decide(error, idempotent);',
    'const decision = decide(error, !hasBegun || idempotent);',
  ),
  client(
    'any-node-call-is-retried-in-doubt',
    'rule 15: a retry is safe only if nothing was done',
    'calls/node-calls',
    "decide(error, call.repeatable) === 'fail'",
    "decide(error, true) === 'fail'",
  ),
  client(
    'stream-silently-moves-to-another-node',
    'port: a stream is pinned to a node',
    'calls/service-calls',
    "if (hasBegun || node !== undefined || decision === 'fail') throw error;",
    "if (node !== undefined || decision === 'fail') throw error;",
  ),
  client(
    'a-backup-is-taken-from-a-follower-that-is-behind',
    'a backup has all writes that were acknowledged before it',
    'raft-client',
    'status.appliedIndex >= opened.index',
    'status.appliedIndex >= 0',
  ),
  client(
    'waiting-calls-block-others',
    'rule 18',
    'calls/service-calls',
    'const toLeader = waits ? longRunning : ordinary;',
    'const toLeader = waits && longRunning === ordinary ? longRunning : ordinary;',
  ),
  client(
    'calls-that-wait-are-not-bounded',
    'rule 18',
    'calls/service-calls',
    'if (this.#waiting >= maxWaiting)',
    'if (this.#waiting >= 2 * maxWaiting)',
  ),
  client(
    'an-error-of-the-app-sends-its-caller-elsewhere',
    'port: the app says itself that it does not lead',
    'calls/retry',
    "if (error.code === 'APP_ERROR') return error.retryable ? 'again' : 'fail';",
    "if (error.code === 'APP_ERROR' && !error.retryable) return 'again';",
  ),
];
