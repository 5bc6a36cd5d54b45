import type {
  DuplexDescription,
  MethodDescription,
  MethodRole,
  ServiceDescription,
} from '../model/service-description.js';
import type { CallContext } from './transport.js';

/** What a method is told beside its request. Its `signal` also fires when the node closes. */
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
   * Only a leader answers. Where the method throws a `NotLeaderError`, a host that passes calls on (`HostOptions.forward`) asks the leader
   * instead, once, and answers what that does. By default the caller is told.
   */
  readonly passedOn?: boolean;
  /**
   * Answers a call, if need be after minutes. The bytes are the method's to keep. What it throws goes to the caller as it is
   * where it is a `RaftError`: of ours, such as `NotLeaderError`, or the app's own as an `AppError`. Anything else is told as
   * `INTERNAL`, without its text. Once `signal` has fired nobody waits for the answer any more, and the method is to end.
   */
  handle(request: Uint8Array, context: MethodContext): Promise<Uint8Array>;
}

export interface StreamMethod extends MethodDescription, RequestRole {
  readonly kind: 'stream';
  /**
   * Answers with a sequence. The next item is asked for when the caller has taken the last one, never before: what a method
   * keeps for a slow reader meanwhile, it has to bound itself. Where the caller goes, `signal` fires and `return` is called.
   * Throws as `UnaryMethod.handle` does.
   */
  handle(request: Uint8Array, context: MethodContext): AsyncIterable<Uint8Array>;
}

export type MountedMethod = UnaryMethod | StreamMethod;

export interface DuplexMethod extends DuplexDescription {
  /**
   * Talks with its caller: both sides send when they like, and either may end its half first.
   *
   * `messages` are the caller's, in order; they end when the caller has no more to say, and each one's bytes are the method's to keep. The
   * call ends when the answers do, and what the caller still says is dropped. A caller that the method does not read, and a method that the
   * caller does not read, are stopped after a few hundred KiB.
   *
   * Where the caller goes, its time is over, or the node closes, `signal` fires, `messages` throw the reason, and `return` of the answers is
   * called. Throws as `UnaryMethod.handle` does.
   */
  handle(messages: AsyncIterable<Uint8Array>, context: MethodContext): AsyncIterable<Uint8Array>;
}

/** A service of the app, which clients call on the node's own transport, beside the one that every node has. */
export interface MountedService extends ServiceDescription {
  readonly methods: Readonly<Record<string, MountedMethod>>;
  readonly duplex?: Readonly<Record<string, DuplexMethod>>;
  /**
   * Calls and streams of this service that the node works on at once, over all its clients; over it a call is refused as
   * overloaded, at once. By default 16,384. The transport bounds those of each connection besides.
   */
  readonly maxCalls?: number;
}

/** Services, or what makes them of the host or node that they belong to, before anybody can call them. */
export type Mounting<Owner> = readonly MountedService[] | ((owner: Owner) => readonly MountedService[]);
