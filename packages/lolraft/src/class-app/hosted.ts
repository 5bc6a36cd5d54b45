import {
  AppError,
  checkAppMethods,
  jsonCodec,
  typedApp,
  type CodedApp,
  type CommandContext,
  type CommandTerms,
  type SnapshotSource,
  type StoredSnapshot,
  type TypedApp,
} from '@lolraft/raft-core';
import { decodeState, encodeState, inSlices } from './state.js';
import type { App, SnapshotApp, StateApp } from './types.js';

export type HostedApp = CodedApp<unknown, unknown>;

/** How errors of the engine begin: what they say differs from one Node to the next, and answers must not. */
const ENGINE_ERRORS = [TypeError, ReferenceError, RangeError, SyntaxError, URIError, EvalError];
/** The memory of this node is at its end: others may have come further. */
const OUT_OF_MEMORY = /call stack|allocation/i;

/** An app of any types. */
interface Untyped {
  apply(command: unknown, context: CommandContext): unknown;
  query?(query: unknown): unknown;
  validate?(command: unknown, terms: CommandTerms): void;
}

/**
 * The app as a node runs it.
 * @param log told of errors that are bugs of the app's.
 * @throws {InvalidArgumentError} on an app that could not work.
 */
export function hosted(app: App, log: (line: string) => void): HostedApp {
  const ownsSnapshots = makesSnapshots(app);
  checkAppMethods(app, ownsSnapshots ? ['apply', 'query', 'install'] : ['apply']);
  const untyped = app as unknown as Untyped;
  const behaviour = {
    apply: (command: unknown, context: CommandContext) => applied(untyped, command, context, log),
    ...(untyped.validate !== undefined && { validate: untyped.validate.bind(app) }),
  };
  if (ownsSnapshots)
    return typedApp(
      {
        ...behaviour,
        query: (query) => untyped.query?.(query),
        install: app.install.bind(app),
        ...(app.snapshot !== undefined && { snapshot: app.snapshot.bind(app) }),
        ...(app.fold !== undefined && { fold: app.fold.bind(app) as NonNullable<TypedApp<unknown, unknown>['fold']> }),
      },
      jsonCodec(),
    );
  const query = (question: unknown): unknown => (untyped.query === undefined ? app.state : untyped.query(question));
  return typedApp({ ...behaviour, query, ...snapshotsOf(app) }, jsonCodec());
}

function makesSnapshots(app: App): app is SnapshotApp {
  return 'install' in app;
}

/** A throw is as good as an answer: every node comes to the same one. It is none if a node is at the end of its memory. */
function applied(app: Untyped, command: unknown, context: CommandContext, log: (line: string) => void): unknown {
  try {
    return app.apply(command, context);
  } catch (error) {
    if (error instanceof AppError || (error instanceof RangeError && OUT_OF_MEMORY.test(error.message))) throw error;
    const engine = ENGINE_ERRORS.find((type) => error instanceof type);
    if (engine === undefined)
      throw new AppError('APPLY_FAILED', error instanceof Error ? error.message : String(error));
    log(`apply has a bug: at index ${context.index} ${String((error as Error).stack)}`);
    throw new AppError('APPLY_FAILED', `${engine.name} in apply: the nodes have logged it`);
  }
}

/** Snapshots of a state that is one value. */
function snapshotsOf(app: StateApp): {
  install(snapshot: StoredSnapshot | undefined): Promise<void>;
  snapshot(): SnapshotSource;
} {
  const initial = encodeState(app.state);
  return {
    install: async (snapshot) => {
      app.state = await decodeState(snapshot === undefined ? [initial] : snapshot.read());
    },
    snapshot: () => {
      // Now, as the state will have changed by the time at which it is read.
      const bytes = encodeState(app.state);
      return { read: () => inSlices(bytes) };
    },
  };
}
