import type { CodedApp, CommandContext, TypedApp } from '@lolraft/raft-core';
import {
  AppError,
  checkAppMethods,
  errorMessage,
  InvalidArgumentError,
  jsonCodec,
  TYPED_APP_RULES,
  typedApp,
  wrapApp,
} from '@lolraft/raft-core/client/internal';
import { PROBE_QUERY } from '../probe-query.js';
import { CANONICAL_FORMAT } from './canonical.js';
import { StateSnapshots } from './state-snapshots.js';
import { copyState } from './state.js';
import { rateLimited, type Warn } from './warnings.js';

type Typed = TypedApp<unknown, unknown>;

/** An instance of a class app. One with `install` makes its own snapshots. */
interface ClassApp extends Partial<Typed> {
  state: unknown;
  apply(command: unknown, context: CommandContext): unknown;
}

interface HostedClass {
  readonly app: CodedApp<unknown, unknown>;
  /** The input of `migrate`. @throws {InvalidArgumentError} if it would lack data. */
  state(isTrial?: boolean): unknown;
}

/** Errors of the engine. Their messages differ between versions of Node, and responses must not. */
const ENGINE_ERRORS = [TypeError, ReferenceError, RangeError, SyntaxError, URIError, EvalError];
/** Matches out-of-memory errors, which may not occur on other nodes. */
const OUT_OF_MEMORY = /call stack|allocation/i;

/**
 * Adapts an instance of a class app to the entries, snapshots and queries that older releases have for it.
 * @throws {InvalidArgumentError} if the app is invalid.
 */
export function hostClass(instance: object, log: (line: string) => void): HostedClass {
  const makesSnapshots = 'install' in instance;
  checkAppMethods(instance, makesSnapshots ? ['apply', 'query', 'install'] : ['apply']);
  const app = instance as ClassApp;
  if (!('state' in instance) || (makesSnapshots && app.snapshot === undefined))
    throw new InvalidArgumentError('classApp needs a class with state, and with snapshot() if it has install()');
  const warn = rateLimited(log);
  const snapshots = makesSnapshots ? undefined : new StateSnapshots(app);
  const ownSnapshots = makesSnapshots ? 'forward' : 'unsupported';
  const typed = typedApp(
    {
      ...wrapApp<Partial<Typed>, Typed>('classApp', app, {
        ...TYPED_APP_RULES,
        validate: 'forward',
        snapshot: ownSnapshots,
        fold: ownSnapshots,
        wantsSnapshot: 'unsupported',
        roleOfCommand: 'unsupported',
        comparison: 'unsupported',
        durableState: 'unsupported',
        attachToHost: 'unsupported',
        servicesToMount: 'unsupported',
      }),
      apply: (command, context) => applyCommand(app, command, context, warn),
      query: (query) => (app.query === undefined ? app.state : app.query(query)),
      install: (snapshot) => (snapshots ?? app).install?.(snapshot),
      ...(snapshots !== undefined && { snapshot: () => snapshots.snapshot() }),
    },
    jsonCodec<unknown, unknown>(),
  );
  return {
    app: {
      ...typed,
      query: (request) =>
        request.length === 1 && request[0] === PROBE_QUERY[0] ? new Uint8Array() : typed.query(request),
      // Snapshots that an app makes itself need not be equal on all nodes, so only its responses are compared.
      comparison: { format: CANONICAL_FORMAT, ...(snapshots !== undefined && { state: () => snapshots.canonical() }) },
    },
    state(isTrial = true) {
      // An upgrade that an older release has logged without this check must still apply.
      if (isTrial) snapshots?.checkComplete();
      // All nodes must migrate the same state, whether they have loaded a snapshot or not.
      return copyState(app.state);
    },
  };
}

/** Applies a command. A thrown error becomes a response, because every node with the same code throws the same one. */
function applyCommand(app: ClassApp, command: unknown, context: CommandContext, warn: Warn): unknown {
  try {
    return app.apply(command, context);
  } catch (error) {
    if (error instanceof AppError || (error instanceof RangeError && OUT_OF_MEMORY.test(error.message))) throw error;
    const engine = ENGINE_ERRORS.find((type) => error instanceof type);
    warn(engine?.name ?? 'throw', () => {
      const detail = error instanceof Error ? String(error.stack) : String(error);
      return `apply of the class app threw at index ${context.index}, and its changes stay: ${detail}`;
    });
    const message = engine === undefined ? errorMessage(error) : `${engine.name} in apply: the nodes have logged it`;
    throw new AppError('APPLY_FAILED', message, { outcome: 'unknown' });
  }
}
