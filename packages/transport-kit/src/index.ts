// The transports for nodes and for clients.
export { FrameTransport, type FrameTransportOptions, type ReloadOptions } from './frame-transport.js';
export {
  FrameClientTransport,
  type ClientCarrier,
  type ClientOpening,
  type FrameClientTransportOptions,
} from './client/frame-client-transport.js';

// The interfaces and helpers for a new kind of connection.
export type { Carrier, CarrierListener, ListenerContext, Opening, OpeningEvents } from './carrier.js';
export type { Channel, ChannelEvents, ChannelSecurity } from './connection/channel.js';
export { CloseCode } from './connection/close-codes.js';
export { remoteOf } from './connection/remote.js';
export { invalidAddress, type ListenAddress } from './address.js';

// TLS, authentication and access control.
export type { TlsOptions, ClientTlsOptions, DialTls, Pem } from './security/tls.js';
export { formatToken, parseAccessFile } from './security/access-file.js';
export type { AccessPolicy, CertificateRule } from './security/access-policy.js';
export { Authenticator, type Caller, type ConnectionCredentials } from './security/authenticator.js';
export { Gate, ConnectionGuard, type ServiceHandlers } from './security/gate.js';
export { NodeName } from './security/node-name.js';
export { createToken, type TokenRecord } from './security/token.js';
export { WatchedFiles } from './security/watched-files.js';

// Limits, timeouts and connection handling.
export {
  DEFAULT_LIMITS,
  DEFAULT_TIMINGS,
  type TimingOptions,
  type TransportLimits,
  type TransportTimings,
} from './limits.js';
export { Admission, type Admitted, type AdmissionLimits } from './server/admission.js';
export type { ClientMemory } from './server/client-memory.js';
export type { BackoffOptions } from './connection/backoff.js';
export type { KeepAliveOptions } from './connection/idle-detector.js';

// For lol's own packages, tools and tests.
/** @internal */
export { checkMemberAddress, formatAddress, isEveryInterface, parseListen } from './address.js';
/** @internal */
export { addressOf } from './server/admission.js';
/** @internal */
export { Backoff } from './connection/backoff.js';
/** @internal */
export { BATCH_LIMITS, encodeBatches } from './connection/batching.js';
/** @internal */
export { fitReason } from './connection/close-codes.js';
/** @internal */
export { Connection, NO_OWNER, type ConnectionOptions, type ConnectionOwner } from './connection/connection.js';
/** @internal */
export { DeadlineScanner, type HasDeadline } from './deadline-scanner.js';
/** @internal */
export { Dial, type DialEvents, type DialOptions } from './connection/dial.js';
/** @internal */
export { runIsolated } from './run-isolated.js';
/** @internal */
export { FRAME_OPTIONS } from './frame-transport.js';
/** @internal */
export { fragmentedFraming, unfragmentedFraming, type Framing } from './connection/framing.js';
/** @internal */
export { agreeOnProtocol, identityOf, checkHello, checkHelloReply } from './connection/handshake.js';
/** @internal */
export { frameLimitsOf, resolveLimits, resolveTimings, tickPeriod } from './limits.js';
/** @internal */
export { Inbox, type InboxOptions } from './streams/inbox.js';
/** @internal */
export { PeerLink, type LinkContext } from './peer/peer-link.js';
/** @internal */
export { PeerSession } from './peer/peer-session.js';
/** @internal */
export { PipelinedClient, type ClientLimits, type NodeFeatures } from './client/pipelined-client.js';
/** @internal */
export { costOf, ServedCall } from './server/served-call.js';
/** @internal */
export { duplexResponses, ServedDuplex } from './server/served-duplex.js';
/** @internal */
export { describeFault, toCallerError, tooLarge } from './server/served-error.js';
/** @internal */
export { ServedStream, type StreamSink } from './server/served-stream.js';
/** @internal */
export { IdleDetector } from './connection/idle-detector.js';
/** @internal */
export { narrowPolicy } from './security/access-file.js';
/** @internal */
export { checkPolicy, checkRole } from './security/access-policy.js';
/** @internal */
export { isOutOfDate, namesOf } from './security/certificate-names.js';
/** @internal */
export { isLoopback } from './security/loopback.js';
/** @internal */
export { guarded } from './security/gate.js';
/** @internal */
export { DEFAULT_NODE_NAME } from './security/node-name.js';
/** @internal */
export { RefusalLog } from './security/refusal-log.js';
/** @internal */
export { TokenTable } from './security/token.js';
/** @internal */
export { dialTls, nodeNameOf, peerProblem, reloadServer, securityOf, serverTls } from './security/tls.js';
/** @internal */
export { FlushScheduler, type Flushable } from './connection/flush-scheduler.js';

// Former names.
export {
  /** @deprecated Use `NO_OWNER`. */
  NO_OWNER as NOBODY,
} from './connection/connection.js';
export {
  /** @deprecated Use `HasDeadline`. */
  type HasDeadline as Mortal,
  /** @deprecated Use `DeadlineScanner`. */
  DeadlineScanner as Deadlines,
} from './deadline-scanner.js';
export {
  /** @deprecated Use `runIsolated`. */
  runIsolated as loudly,
} from './run-isolated.js';
export {
  /** @deprecated Use `fragmentedFraming`. */
  fragmentedFraming as piecewise,
  /** @deprecated Use `unfragmentedFraming`. */
  unfragmentedFraming as whole,
} from './connection/framing.js';
export {
  /** @deprecated Use `checkHello`. */
  checkHello as judgeHello,
  /** @deprecated Use `checkHelloReply`. */
  checkHelloReply as judgeReply,
} from './connection/handshake.js';
export type {
  /** @deprecated Use `ConnectionCredentials`. */
  ConnectionCredentials as Shown,
} from './security/authenticator.js';
export {
  /** @deprecated Use `ConnectionGuard`. */
  ConnectionGuard as Visitor,
} from './security/gate.js';
export {
  /** @deprecated Use `duplexResponses`. */
  duplexResponses as duplexAnswers,
} from './server/served-duplex.js';
export {
  /** @deprecated Use `IdleDetector`. */
  IdleDetector as Silence,
} from './connection/idle-detector.js';
export {
  /** @deprecated Use `FlushScheduler`. */
  FlushScheduler as Turn,
} from './connection/flush-scheduler.js';
