import type { GroupId } from '../model/ids.js';
import type {
  DuplexDescription,
  MethodDescription,
  MethodRole,
  ServiceDescription,
} from '../model/service-description.js';
import type { CallContext } from './transport.js';

/**
 * The context of a method call. Its `signal` also fires when the node closes. For a stream that was sent to the
 * leader, it fires when that term ends.
 */
export type MethodContext = CallContext;

interface RequestRole {
  /**
   * @internal The role that this request needs, in place of `role`. Transports that ask the host use it.
   * @throws {RaftError} for a request that no role could make.
   */
  roleOfRequest?(request: Uint8Array): MethodRole;
}

export interface UnaryMethod extends MethodDescription, RequestRole {
  readonly kind: 'unary';
  /**
   * Marks a leader-only method. If it throws `NotLeaderError`, a host with `HostOptions.forward` forwards the call to
   * the leader once and returns that response. By default the caller gets the error.
   */
  readonly passedOn?: boolean;
  /**
   * Handles a call, which may take minutes. The method may keep the request bytes. A thrown `RaftError`, such as
   * `NotLeaderError` or `AppError`, reaches the caller unchanged. Any other error becomes `INTERNAL`, without its
   * message. The method should end when `signal` fires.
   */
  handle(request: Uint8Array, context: MethodContext): Promise<Uint8Array>;
}

export interface StreamMethod extends MethodDescription, RequestRole {
  readonly kind: 'stream';
  /**
   * Returns a stream of responses. The next item is pulled only after the caller has consumed the previous one, so the
   * method must bound any buffer for a slow reader. If the caller goes away, `signal` fires and `return` is called.
   * Throws as `UnaryMethod.handle` does.
   */
  handle(request: Uint8Array, context: MethodContext): AsyncIterable<Uint8Array>;
}

export type MountedMethod = UnaryMethod | StreamMethod;

export interface DuplexMethod extends DuplexDescription {
  /**
   * Handles a bidirectional stream. Both sides send at any time, and either may end its half first.
   *
   * `messages` yields the caller's messages in order until the caller ends its half. The method may keep their bytes.
   * The call ends when the responses end, and later messages are dropped. Backpressure pauses either side after a few
   * hundred unread KiB.
   *
   * If the caller goes away, the deadline passes or the node closes, then `signal` fires, `messages` throws the
   * reason, and `return` is called on the responses. Throws as `UnaryMethod.handle` does.
   */
  handle(messages: AsyncIterable<Uint8Array>, context: MethodContext): AsyncIterable<Uint8Array>;
}

/** An app-defined service, served on the node's transport alongside the built-in one. */
export interface MountedService extends ServiceDescription {
  readonly methods: Readonly<Record<string, MountedMethod>>;
  readonly duplex?: Readonly<Record<string, DuplexMethod>>;
  /**
   * Maximum concurrent calls and streams of this service, across all clients. Further calls fail immediately as
   * overloaded. Default: 16,384. The transport also has a limit per connection.
   */
  readonly maxCalls?: number;
  /**
   * @internal Whether the service has yet to create its first groups on this host. Until then, a call for a missing
   * group fails with `UNAVAILABLE`.
   */
  readonly isStarting?: () => boolean;
  /** @internal Whether a group has ended on all hosts, so that its clients need not search for it on others. */
  readonly isGroupDeleted?: (group: GroupId) => boolean;
}

/** Services, or a factory that builds them from their host or node before any call arrives. */
export type Mounting<Owner> = readonly MountedService[] | ((owner: Owner) => readonly MountedService[]);
