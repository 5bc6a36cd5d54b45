import { typeName } from '../../internal/is-bytes.js';
import { AppError, AppFailedError, InvalidArgumentError } from '../../model/errors.js';
import type {
  AppComparison,
  AppliedCommand,
  ValidationInfo,
  MaybePromise,
  RaftApp,
  SnapshotSource,
  StoredSnapshot,
} from '../../ports/app.js';
import type { AppHost } from '../../ports/app-host.js';
import type { DurableState } from '../../ports/durable-state.js';
import type { MountedService } from '../../ports/mounted-service.js';
import type { AccessRole } from '../../model/access.js';
import { encodeError, isError, unwrapResponse } from './app-responses.js';
import { type AppCodec, encodeOwn } from './codec.js';
import { badResponse } from './own-response.js';
import { wrapApp, type WrapRules } from './wrap-app.js';

/** A command's index, term and log time, which are the same on every replica. */
export type CommandContext = Omit<AppliedCommand, 'payload'>;

export interface TypedCommand<C> extends CommandContext {
  readonly command: C;
}

/** A state machine over values instead of bytes. The contract of `RaftApp` applies. */
export interface TypedApp<C, R, Q = C, A = R> {
  /** See `RaftApp.version`. */
  readonly version?: number | undefined;
  /**
   * A thrown `AppError` goes to the command's writer with its `outcome`, and the state is not rolled back. A response
   * that cannot be encoded becomes an `AppError` with the outcome `unknown`. Any other error stops the group on this
   * node.
   */
  apply(command: C, context: CommandContext): R;
  query(query: Q): MaybePromise<A>;
  install(snapshot: StoredSnapshot | undefined): MaybePromise<void>;
  snapshot?(): SnapshotSource;
  fold?(old: StoredSnapshot | undefined, commands: AsyncIterable<readonly TypedCommand<C>[]>): SnapshotSource;
  wantsSnapshot?(): boolean;
  /** Throw to refuse a command before it is appended. */
  validate?(command: C, info: ValidationInfo): void;
  /** The role that a client needs to write the command: `write` without this method. */
  roleOfCommand?(command: C): AccessRole;
  /** See `RaftApp.attachToHost`. The host takes and returns bytes, so use the codec. */
  attachToHost?(host: AppHost): void;
  /** See `RaftApp.servicesToMount`. It is read once, by `typedApp`. */
  readonly servicesToMount?: readonly MountedService[];
  readonly comparison?: AppComparison;
  /** `applied` needs the responses as bytes, so it is only for a `RaftApp`. */
  readonly durableState?: DurableState & { readonly applied?: never };
}

/** A `RaftApp` that remembers its types, so that a node can offer typed calls. */
export interface CodedApp<C, R, Q = C, A = R> extends RaftApp {
  readonly codec: AppCodec<C, R, Q, A>;
}

/** The rules for wrapping a `TypedApp`. It may use the other names of `RaftApp` for its own purposes. */
export const TYPED_APP_RULES = {
  apply: 'own',
  query: 'own',
  install: 'own',
  validate: 'own',
  version: 'forward',
  snapshot: 'forward',
  fold: 'forward',
  wantsSnapshot: 'forward',
  roleOfCommand: 'forward',
  comparison: 'forward',
  durableState: 'forward',
  isRefusal: 'unsupported',
  hasNewResponses: 'unsupported',
  applyInSteps: 'unsupported',
  queryInSteps: 'unsupported',
  queryWithDeadline: 'unsupported',
  roleOfQuery: 'unsupported',
  beforeLocalRead: 'unsupported',
  prepareEntry: 'unsupported',
  hasPrivateLog: 'unsupported',
  runCalls: 'unsupported',
  entryEvaluator: 'unsupported',
  commandAfterRestore: 'unsupported',
  previewLog: 'unsupported',
  attachToHost: 'forward',
  prepareHandover: 'unsupported',
  describeCode: 'unsupported',
  prepareErasure: 'unsupported',
  servicesToMount: 'forward',
} as const satisfies WrapRules<TypedApp<unknown, unknown>>;

/**
 * Wraps a typed state machine. Commands that do not decode are refused before they are appended.
 * @throws {InvalidArgumentError} on an app that lacks a method, or has an asynchronous one that must not be.
 */
export function typedApp<C, R, Q, A>(app: TypedApp<C, R, Q, A>, codec: AppCodec<C, R, Q, A>): CodedApp<C, R, Q, A> {
  checkAppMethods(app);
  const decode = ({ payload, ...context }: AppliedCommand): TypedCommand<C> => ({
    ...context,
    command: codec.command.decode(payload),
  });
  async function* decodeAll(batches: AsyncIterable<readonly AppliedCommand[]>): AsyncGenerator<TypedCommand<C>[]> {
    for await (const batch of batches) yield batch.map(decode);
  }
  const { command, response, query, answer } = codec;
  const encodeAnswer = (value: A): Uint8Array => encodeOwn(answer, value);
  const rules: WrapRules<typeof app> = {
    ...TYPED_APP_RULES,
    fold: (fold) => (old, commands) => fold(old, decodeAll(commands)),
    roleOfCommand: (roleOf) => (payload) => roleOf(command.decode(payload)),
  };
  return {
    ...wrapApp('typedApp', app, rules, 'add it to the result, which is a RaftApp, or rename it'),
    codec: {
      command,
      query,
      answer,
      response: {
        encode: (value) => response.encode(value),
        decode: (bytes) => response.decode(unwrapResponse(bytes)),
      },
    },
    apply: (commands) =>
      commands.map(({ payload, ...context }) => {
        try {
          return applyAndEncode(() => app.apply(codec.command.decode(payload), context), codec);
        } catch (error) {
          throw new AppFailedError(context.index, error);
        }
      }),
    query: (request) => {
      const result = app.query(codec.query.decode(request));
      return result instanceof Promise ? result.then(encodeAnswer) : encodeAnswer(result);
    },
    isRefusal: isError,
    install: (snapshot) => app.install(snapshot),
    validate: (payload, info) => {
      const command = codec.command.decode(payload);
      app.validate?.(command, info);
    },
  };
}

/** `apply` has run, so the error must not claim that the command had no effect. */
const HAS_RUN = { outcome: 'unknown' } as const;

/**
 * Applies one command and encodes its response. An invalid response becomes an error for the caller: stopping the
 * group would repeat at every start. The text must be the same on every replica, so it does not quote the JS engine.
 */
function applyAndEncode<R>(apply: () => R, codec: Pick<AppCodec<unknown, R>, 'response'>): Uint8Array {
  let result: R;
  try {
    result = apply();
  } catch (error) {
    if (error instanceof AppError) return encodeError(error);
    throw error;
  }
  if (isPromise(result)) {
    // An unhandled rejection would end the process.
    result.then(undefined, () => undefined);
    return encodeError(
      new AppError('ASYNC_APPLY', 'apply gave a promise: it has to change the state at once', HAS_RUN),
    );
  }
  try {
    return encodeOwn(codec.response, result);
  } catch {
    return encodeError(badResponse('the command was applied, but its answer cannot be encoded'));
  }
}

function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}

/** The methods that must not be async. */
const SYNCHRONOUS = ['apply', 'validate', 'snapshot', 'fold', 'wantsSnapshot', 'roleOfCommand'] as const;

/**
 * Checks for JavaScript users that an app has the required methods, and that its synchronous methods are not async.
 * @throws {InvalidArgumentError}
 */
export function checkAppMethods(app: object, needed: readonly string[] = ['apply', 'query', 'install']): void {
  const methods = app as Readonly<Record<string, unknown>>;
  for (const name of needed)
    if (typeof methods[name] !== 'function') throw new InvalidArgumentError(`the app has no method ${name}`);
  for (const name of SYNCHRONOUS) {
    const kind = typeName(methods[name]);
    if (kind !== 'Function' && kind !== 'Undefined')
      throw new InvalidArgumentError(
        `${name} of the app is ${article(kind)}: it has to be a plain function that returns at once`,
      );
  }
}

function article(kind: string): string {
  return `${/^[AEIOU]/.test(kind) ? 'an' : 'a'} ${kind}`;
}
