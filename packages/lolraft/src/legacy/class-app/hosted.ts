import type { AppCodec, CodedApp, CommandContext, ValidationInfo, TypedApp } from '@lolraft/raft-core';
import {
  AppError,
  checkAppMethods,
  jsonCodec,
  typedApp,
  UnknownEntryError,
  errorMessage,
  TYPED_APP_RULES,
  wrapApp,
  InvalidArgumentError,
} from '@lolraft/raft-core/client/internal';
import { PROBE_QUERY } from '../../probe-query.js';
import type { AppLifecycle } from '../../node/start-node.js';
import { CANONICAL_FORMAT } from './canonical.js';
import { StateSnapshots } from './state-snapshots.js';
import type { App, SnapshotApp } from './types.js';
import { findJsonChange, pathText } from './values.js';
import { rateLimited, type Warn } from './warnings.js';

export type HostedApp = CodedApp<unknown, unknown> & Partial<Pick<AppLifecycle, 'checkBackup'>>;

/** Errors of the engine. Their messages differ between versions of Node, and responses must not. */
const ENGINE_ERRORS = [TypeError, ReferenceError, RangeError, SyntaxError, URIError, EvalError];
/** Matches out-of-memory errors, which may not occur on other nodes. */
const OUT_OF_MEMORY = /call stack|allocation/i;

const PASS_A_FACTORY = 'pass a function that makes it, as in app: () => new MyRaftApp()';

/** An app with its command and query types erased. */
interface Untyped {
  apply(command: unknown, context: CommandContext): unknown;
  query?(query: unknown): unknown;
  validate?(command: unknown, info: ValidationInfo): void;
}

/**
 * Adapts a class app so that a node can run it.
 * @param log Receives rate-limited warnings about mistakes in the app.
 * @throws {InvalidArgumentError} if the app is invalid.
 */
export function hosted(app: App, log: (line: string) => void): HostedApp {
  if (isCodedApp(app)) throw new InvalidArgumentError(`app is a RaftApp: ${PASS_A_FACTORY}`);
  checkAppMethods(app, makesSnapshots(app) ? ['apply', 'query', 'install'] : ['apply']);
  const warn = rateLimited(log);
  const untyped = app as unknown as Untyped;
  const state = makesSnapshots(app) ? undefined : new StateSnapshots(app, warn);
  const commands = new Commands(untyped, warn);
  const snapshots = state === undefined ? 'forward' : 'unsupported';
  const members = wrapApp<Partial<TypedApp<unknown, unknown>>, TypedApp<unknown, unknown>>('start', untyped, {
    ...TYPED_APP_RULES,
    validate: 'forward',
    snapshot: snapshots,
    fold: snapshots,
    wantsSnapshot: 'unsupported',
    roleOfCommand: 'unsupported',
    comparison: 'unsupported',
    durableState: 'unsupported',
  });
  const typed = typedApp(
    {
      ...members,
      apply: (command, context) =>
        state === undefined
          ? commands.apply(command, context)
          : state.guard.around(context.index, () => commands.apply(command, context)),
      query: (query) => (untyped.query === undefined && 'state' in app ? app.state : untyped.query?.(query)),
      install: (snapshot) => (state ?? (app as SnapshotApp)).install(snapshot),
      ...(state !== undefined && { snapshot: () => state.snapshot() }),
    },
    checkingCodec(warn),
  );
  return {
    ...typed,
    apply: (batch) => {
      const responses = typed.apply(batch);
      state?.guard.changed();
      return responses;
    },
    validate: (payload, info) => {
      refuseDeclared(payload);
      typed.validate?.(payload, info);
    },
    query: (request) => {
      refuseDeclared(request);
      return request.length === 1 && request[0] === PROBE_QUERY[0] ? new Uint8Array() : typed.query(request);
    },
    // Snapshots that an app makes itself need not be equal on all nodes, so only its responses are compared.
    comparison: { format: CANONICAL_FORMAT, ...(state !== undefined && { state: () => state.canonical() }) },
    ...(state !== undefined && { checkBackup: (snapshot) => state.checkBackup(snapshot) }),
  };
}

/** Whether it is the result of `typedApp` or `hostApp`, whose `apply` takes batches of bytes. */
function isCodedApp(app: App): boolean {
  return ['codec', 'apply', 'validate', 'install'].every((name) => Object.hasOwn(app, name));
}

function makesSnapshots(app: App): app is SnapshotApp {
  return 'install' in app;
}

/** Applies commands. A thrown error becomes a response, because every node with the same code throws the same one. */
class Commands {
  readonly #app: Untyped;
  readonly #warn: Warn;

  constructor(app: Untyped, warn: Warn) {
    this.#app = app;
    this.#warn = warn;
  }

  apply(command: unknown, context: CommandContext): unknown {
    try {
      return this.#app.apply(command, context);
    } catch (error) {
      if (error instanceof AppError || (error instanceof RangeError && OUT_OF_MEMORY.test(error.message))) throw error;
      throw this.#failure(error, context.index);
    }
  }

  #failure(error: unknown, index: number): AppError {
    const engine = ENGINE_ERRORS.find((type) => error instanceof type);
    const detail = (): string => (error instanceof Error ? String(error.stack) : String(error));
    // A `RaftApp` without a codec has the same methods as a class app, so only its first command shows the mistake.
    const hint = 'install' in this.#app ? ` (if it is of a RaftApp, ${PASS_A_FACTORY})` : '';
    if (engine !== undefined) this.#warn(engine.name, () => `apply has a bug${hint}: at index ${index} ${detail()}`);
    else
      this.#warn(
        'throw',
        () =>
          `apply threw at index ${index}, and its changes stay. If other nodes run other code, they differ from this ` +
          `one now. To refuse a command on purpose, throw an AppError. ${detail()}`,
      );
    const message = engine === undefined ? errorMessage(error) : `${engine.name} in apply: the nodes have logged it`;
    return new AppError('APPLY_FAILED', message, { outcome: 'unknown' });
  }
}

/** JSON, with a warning for each response that does not arrive as the app returned it. */
function checkingCodec(warn: Warn): AppCodec<unknown, unknown> {
  const json = jsonCodec<unknown, unknown>();
  const checking = (method: string, codec: typeof json.answer): typeof json.answer => ({
    decode: (bytes) => codec.decode(bytes),
    encode: (value) => {
      const change = findJsonChange(value);
      if (change !== undefined)
        warn(
          method,
          () =>
            `${method} has returned a value that JSON changes: ` +
            `${pathText('response', change.path)} is ${change.kind}, ` +
            'and the caller gets something else. Return plain JSON',
        );
      return codec.encode(value);
    },
  });
  return {
    ...json,
    command: {
      encode: (value) => json.command.encode(value),
      decode: (bytes) => {
        // Throwing an `AppError` here would make the node skip the entry instead of stopping.
        if (isDeclared(bytes))
          throw new UnknownEntryError('this cluster runs a declared app now: deploy that here too');
        return json.command.decode(bytes);
      },
    },
    response: checking('apply', json.response),
    answer: checking('query', json.answer),
  };
}

/** Requests of a declared app begin with these two bytes, and no JSON does. */
function isDeclared(payload: Uint8Array): boolean {
  return payload[0] === 0xff && payload[1] === 0x4c;
}

function refuseDeclared(payload: Uint8Array): void {
  if (isDeclared(payload))
    throw new AppError('VERSION_PENDING', 'this cluster runs a class app, and the request is for a declared app', {
      retryable: true,
    });
}
