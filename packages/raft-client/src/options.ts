import type { Clock, ClientTransport, GroupId } from '@lolraft/raft-core';
import type { OptionNames } from '@lolraft/raft-core/internal';
import {
  checkOptionNames,
  DEFAULT_GROUP,
  groupId,
  InvalidArgumentError,
  REQUIRED,
  systemClock,
  withDefaults,
  warnOfUnknownOptions,
} from '@lolraft/raft-core/client/internal';

/** The pauses between retries, in milliseconds. */
export interface BackoffOptions {
  /** Milliseconds of the first pause. Default: 20. */
  readonly min: number;
  /** Milliseconds of the longest pause. Default: 1,000. */
  readonly max: number;
}

/** The options of a `RaftClient`. Times are milliseconds. */
export interface RaftClientOptions {
  /** Dials the nodes: a `WsClientTransport` or `GrpcClientTransport`, to match theirs. */
  readonly transport: ClientTransport;
  /** Addresses of at least one node, as the transport writes them. The client learns the others. */
  readonly endpoints: readonly string[];
  /** The group to call. Default: `main`. */
  readonly group?: string;
  /** Milliseconds for all attempts of a call that has no timeout of its own. Default: 10,000. */
  readonly timeout?: number | undefined;
  /**
   * Milliseconds for one attempt of a read or of an idempotent write. Default: no limit while data moves or the leader
   * works on it, and otherwise 3,000.
   */
  readonly attemptTimeout?: number | undefined;
  /** Milliseconds that connecting may take. Default: until the call's deadline, with other nodes tried after 2,000. */
  readonly connectTimeout?: number | undefined;
  /**
   * Milliseconds that a node with pending calls may be silent before the client looks for the leader at other nodes.
   * After the same time again, it closes the connection, unless bytes arrive. Default: 1,000.
   */
  readonly silence?: number;
  /**
   * Milliseconds before the client looks for the leader again, or repeats a refused call, with 50% jitter. Default: `{
   * min: 20, max: 1000 }`.
   */
  readonly backoff?: Partial<BackoffOptions>;
  /** Concurrent connection attempts, besides slow ones (see `connectTimeout`). Default: 4. */
  readonly maxDials?: number;
  /** Calls in flight at once. Further calls are queued, as are writes beyond `group.sessionWindow`. Default: 4,096. */
  readonly maxInFlight?: number;
  /**
   * Open streams, and service calls with `waits: true`. Further ones fail at once with `OVERLOADED`. Default: 1,024.
   */
  readonly maxWaiting?: number;
  /** Pending calls. Further ones fail at once with `OVERLOADED`. Default: 65,536. */
  readonly maxPending?: number;
  /** Payload bytes of pending calls. Further calls fail at once with `OVERLOADED`. Default: 256 MiB. */
  readonly maxPendingBytes?: number;
  /**
   * Whether writes go through a session, so that each is applied once, however often it is sent. Opening and closing it
   * take one log entry each. Without one, a write that may have been applied is sent again only if it is `idempotent`.
   * Default: true.
   */
  readonly session?: boolean;
  /** Bearer token to send with every call. */
  readonly credential?: string | undefined;
  /** The source of time and randomness, for tests. Default: the system's clock. */
  readonly clock?: Clock;
}

export interface CheckedOptions {
  readonly transport: ClientTransport;
  readonly endpoints: readonly string[];
  readonly group: GroupId;
  readonly timeout: number;
  readonly attemptTimeout: number | undefined;
  readonly connectTimeout: number | undefined;
  readonly silence: number;
  readonly backoff: BackoffOptions;
  readonly maxDials: number;
  readonly maxInFlight: number;
  readonly maxWaiting: number;
  readonly maxPending: number;
  readonly maxPendingBytes: number;
  readonly session: boolean;
  readonly credential: string | undefined;
  readonly clock: Clock;
}

/** The options that the clients of several groups can share. */
export const GROUP_CLIENT_OPTIONS: OptionNames<Omit<RaftClientOptions, 'endpoints' | 'group'>> = {
  transport: REQUIRED,
  timeout: true,
  attemptTimeout: true,
  connectTimeout: true,
  silence: true,
  backoff: true,
  maxDials: true,
  maxInFlight: true,
  maxWaiting: true,
  maxPending: true,
  maxPendingBytes: true,
  session: true,
  credential: true,
  clock: true,
};
const NAMES: OptionNames<RaftClientOptions> = { ...GROUP_CLIENT_OPTIONS, endpoints: REQUIRED, group: true };

/** @throws {InvalidArgumentError} that says which option is wrong. */
export function checkedOptions(options: RaftClientOptions): CheckedOptions {
  checkOptionNames('RaftClient', options, NAMES);
  if (typeof options.endpoints === 'string')
    throw new InvalidArgumentError(`endpoints must be a list: [${JSON.stringify(options.endpoints)}]`);
  const endpoints = [...new Set(options.endpoints)];
  if (endpoints.length === 0 || endpoints.some((endpoint) => endpoint === '')) {
    throw new InvalidArgumentError('endpoints must name at least one address');
  }
  checkAddresses(options.transport, endpoints);
  warnOfUnknownOptions('backoff', options.backoff, { min: true, max: true });
  const backoff = withDefaults({ min: 20, max: 1_000 }, options.backoff);
  const checked: CheckedOptions = {
    transport: options.transport,
    endpoints,
    group: groupId(options.group ?? DEFAULT_GROUP),
    timeout: positive('timeout', options.timeout ?? 10_000),
    attemptTimeout: optionalPositive('attemptTimeout', options.attemptTimeout),
    connectTimeout: optionalPositive('connectTimeout', options.connectTimeout),
    silence: positive('silence', options.silence ?? 1_000),
    backoff: { min: positive('backoff.min', backoff.min), max: positive('backoff.max', backoff.max) },
    maxDials: positiveInteger('maxDials', options.maxDials ?? 4),
    maxInFlight: positiveInteger('maxInFlight', options.maxInFlight ?? 4_096),
    maxWaiting: positiveInteger('maxWaiting', options.maxWaiting ?? 1_024),
    maxPending: positiveInteger('maxPending', options.maxPending ?? 65_536),
    maxPendingBytes: positiveInteger('maxPendingBytes', options.maxPendingBytes ?? 256 * 1024 * 1024),
    session: options.session ?? true,
    credential: options.credential,
    clock: options.clock ?? systemClock(),
  };
  if (backoff.min > backoff.max) throw new InvalidArgumentError('backoff.min must not be above backoff.max');
  return checked;
}

/** Checks the endpoints, and throws only if all are invalid: one valid endpoint is enough. */
function checkAddresses(transport: ClientTransport, endpoints: readonly string[]): void {
  const problems: unknown[] = [];
  for (const endpoint of endpoints) {
    try {
      transport.checkAddress?.(endpoint);
    } catch (error) {
      problems.push(error);
    }
  }
  if (problems.length === endpoints.length) throw problems[0];
}

function positive(name: string, value: number): number {
  if (!Number.isFinite(value) || value <= 0)
    throw new InvalidArgumentError(`${name} must be a finite number above 0, not ${value}`);
  return value;
}

function optionalPositive(name: string, value: number | null | undefined): number | undefined {
  return value === undefined || value === null ? undefined : positive(name, value);
}

function positiveInteger(name: string, value: number): number {
  if (Number.isSafeInteger(value) && value > 0) return value;
  throw new InvalidArgumentError(`${name} must be an integer above 0, not ${value}`);
}
