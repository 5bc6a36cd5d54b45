import type { proto } from '@lolraft/lock-client';
import { MAX_OPERATIONS } from '@lolraft/lock-client/internal';
import { AppError, InvalidArgumentError, type MethodContext } from '@lolraft/raft-core';
import type { AcquireResult, AcquireSeparately, Release, RequestId, SessionId } from '../machine/index.js';
import type { AcquireHandlerDeps } from './acquire-handler.js';
import { knownResults } from './known-results.js';
import { rejectionError } from './messages/errors.js';
import { isPresent, sessionOf, wantOf } from './messages/requests.js';
import { toReleaseResponse } from './methods.js';
import type { SessionChanges } from './waiting/session-changes.js';

type Result = proto.OperationResult.$Properties;

/** Handles Submit and Poll, the methods for separate requests. */
export class SeparateHandler {
  readonly #deps: AcquireHandlerDeps;
  readonly #changes: SessionChanges;

  constructor(deps: AcquireHandlerDeps, changes: SessionChanges) {
    this.#deps = deps;
    this.#changes = changes;
  }

  /** Runs a batch of operations. All commands are proposed in one turn, so they enter the log in their order. */
  async submit(request: proto.SubmitRequest, context: MethodContext): Promise<proto.SubmitResponse.$Properties> {
    const { operations, floor } = request;
    if (operations.length === 0 || operations.length > MAX_OPERATIONS)
      throw new InvalidArgumentError(`submit 1 to ${MAX_OPERATIONS} operations, not ${operations.length}`);
    const session = sessionOf(request.session);
    const commands = operations.map((operation) => commandOf(session, floor, operation));
    const known = await knownResults(this.#deps, session, commands);
    // A committed command cannot be recalled, so the commands need no signal.
    const options = { remaining: context.remaining };
    const results = await Promise.all(commands.map((command, at) => this.#run(command, known[at], options)));
    this.#deps.keeper.heard(session);
    return { results };
  }

  /** Runs one operation. A refusal is returned as its result, so that it affects no other operation. */
  async #run(
    command: AcquireSeparately | Release | InvalidArgumentError,
    known: AcquireResult | undefined,
    options: Pick<MethodContext, 'remaining'>,
  ): Promise<Result> {
    const { commands } = this.#deps;
    try {
      if (command instanceof InvalidArgumentError) throw command;
      if (command.type === 'release') {
        const result = await commands.run(command, options);
        // The floor has usually passed a request before its release is repeated.
        if (result.type !== 'ended') toReleaseResponse(result);
        return {};
      }
      const result = known ?? (await commands.run(command, options));
      if (result.type === 'granted') return { token: result.token };
      if (result.type === 'busy') return { busy: true };
      if (result.type !== 'queued') throw rejectionError(result);
      this.#changes.queued(command.session, command.request);
      return { position: result.position };
    } catch (error) {
      if (error instanceof InvalidArgumentError) return { refusal: { code: error.code, message: error.message } };
      if (!(error instanceof AppError)) throw error;
      const { appCode: code, message, details, outcome } = error;
      return { refusal: { code, message, details, unknownOutcome: outcome === 'unknown' } };
    }
  }

  async poll(request: proto.PollRequest, { signal }: MethodContext): Promise<proto.PollResponse.$Properties> {
    const { app, leadership } = this.#deps;
    const session = sessionOf(request.session);
    // A new leader may not have applied the session's opening yet.
    if (app.store.session(session) === undefined) await leadership.confirm();
    leadership.require();
    if (app.store.session(session) === undefined) throw rejectionError({ type: 'sessionGone' });
    return this.#changes.poll(session, request.after, signal);
  }
}

/** Converts an operation to its command. For a malformed `want` it returns the error, which must not fail the batch. */
function commandOf(
  session: SessionId,
  floor: number,
  { request: id, want, name, queue }: proto.Operation.$Properties,
): AcquireSeparately | Release | InvalidArgumentError {
  const request = (id ?? 0) as RequestId;
  if (!isPresent(want)) return { type: 'release', session, request, floor };
  const [type, wait] = ['acquireSeparately', queue === true] as const;
  try {
    return { type, session, request, floor: Math.min(floor, request), name: name ?? '', want: wantOf(want), wait };
  } catch (error) {
    if (error instanceof InvalidArgumentError) return error;
    throw error;
  }
}
