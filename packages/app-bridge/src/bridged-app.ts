import {
  ClosedError,
  EntryTooLargeError,
  RaftError,
  type AppCodec,
  type CodedApp,
  type RaftApp,
} from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { AppConnection } from './connection.js';
import type { AppLostError } from './errors.js';
import { apply } from './exchanges/apply.js';
import { sendQuery } from './exchanges/query.js';
import { fold } from './exchanges/fold.js';
import { install } from './exchanges/install.js';
import { snapshot } from './exchanges/snapshot.js';
import { Capability, FrameType } from './frame.js';
import { maxCommandBytes } from './messages.js';

/**
 * The app behind one connection. If the connection is lost, so is the app's state: every call fails with
 * `AppLostError`, and the group stops. The loss is permanent; a restarted node needs a new app.
 */
export interface BridgedApp<C = Uint8Array, R = Uint8Array, Q = C, A = R> extends CodedApp<C, R, Q, A> {
  /** Resolves, with the reason, once the app is lost. */
  readonly ended: Promise<AppLostError>;
  /** Why the app was lost; undefined while it is connected. */
  readonly lost: AppLostError | undefined;
  /** A digest of the state, equal on members that have applied the same commands. Only if the app declares it. */
  digest?(): Promise<Uint8Array>;
}

function asRaftError(error: unknown): RaftError {
  if (error instanceof RaftError) return error;
  return new RaftError('APP_FAILED', `a fold failed: ${errorMessage(error)}`, {
    cause: error,
  });
}

const abandonedError = (): RaftError => new ClosedError('the snapshot');

/** Includes only the optional methods that the app supports, because the node checks for their presence. */
function optionalParts(connection: AppConnection): Pick<BridgedApp, 'snapshot' | 'fold' | 'digest'> {
  const supports = (capability: number): boolean => (connection.capabilities & capability) !== 0;
  const parts: Pick<BridgedApp, 'snapshot' | 'fold' | 'digest'> = {};
  if (supports(Capability.snapshot)) parts.snapshot = () => snapshot(connection, abandonedError);
  if (supports(Capability.fold))
    parts.fold = (old, commands) => fold(connection, old, commands, asRaftError, abandonedError);
  if (supports(Capability.digest)) parts.digest = () => sendQuery(connection, FrameType.digest, new Uint8Array(0));
  return parts;
}

/** `RaftApp` over a connection to an app process. */
export function bridgedApp<C, R, Q, A>(connection: AppConnection, codec: AppCodec<C, R, Q, A>): BridgedApp<C, R, Q, A> {
  const required: RaftApp = {
    apply: (commands) => apply(connection, commands),
    query: (request) => sendQuery(connection, FrameType.query, request),
    install: (stored) => install(connection, stored),
    wantsSnapshot: () => connection.takeSnapshotRequest(),
    // An idle group would not notice the loss of its app, and its node would pass its probes.
    attachToHost: (host) => void connection.ended.then((error) => host.signal.aborted || host.fail?.(error)),
    validate: (payload) => {
      const limit = maxCommandBytes(connection.limits.maxFrameBytes);
      if (payload.length > limit) throw new EntryTooLargeError(payload.length, limit);
    },
  };
  return {
    ...required,
    ...optionalParts(connection),
    codec,
    ended: connection.ended,
    get lost() {
      return connection.lost;
    },
  };
}
