export {
  checkMemberAddress,
  formatAddress,
  invalidAddress,
  isEveryInterface,
  parseListen,
  type ListenAddress,
} from './address.js';
export { addressOf, Admission, type Admitted, type AdmissionLimits } from './server/admission.js';
export { Backoff, type BackoffOptions } from './connection/backoff.js';
export { BATCH_LIMITS, encodeBatches } from './connection/batching.js';
export type { Carrier, CarrierListener, ListenerContext, Opening, OpeningEvents } from './carrier.js';
export type { Channel, ChannelEvents, ChannelSecurity } from './connection/channel.js';
export { CloseCode, fitReason } from './connection/close-codes.js';
export { Connection, NO_OWNER, type ConnectionOptions, type ConnectionOwner } from './connection/connection.js';
export { DeadlineScanner, type HasDeadline } from './deadline-scanner.js';
export { Dial, type DialEvents, type DialOptions } from './connection/dial.js';
export { runIsolated } from './run-isolated.js';
export {
  FrameClientTransport,
  type ClientCarrier,
  type ClientOpening,
  type FrameClientTransportOptions,
} from './client/frame-client-transport.js';
export type { ClientMemory } from './server/client-memory.js';
export { FRAME_OPTIONS, FrameTransport, type FrameTransportOptions, type ReloadOptions } from './frame-transport.js';
export { fragmentedFraming, unfragmentedFraming, type Framing } from './connection/framing.js';
export { agreeOnProtocol, identityOf, checkHello, checkHelloReply } from './connection/handshake.js';
export {
  DEFAULT_LIMITS,
  DEFAULT_TIMINGS,
  frameLimitsOf,
  resolveLimits,
  resolveTimings,
  tickPeriod,
  type TimingOptions,
  type TransportLimits,
  type TransportTimings,
} from './limits.js';
export { Inbox, type InboxOptions } from './streams/inbox.js';
export { PeerLink, type LinkContext } from './peer/peer-link.js';
export { PeerSession } from './peer/peer-session.js';
export { PipelinedClient, type ClientLimits, type NodeFeatures } from './client/pipelined-client.js';
export { costOf, ServedCall } from './server/served-call.js';
export { duplexResponses, ServedDuplex } from './server/served-duplex.js';
export { describeFault, toCallerError, tooLarge } from './server/served-error.js';
export { ServedStream, type StreamSink } from './server/served-stream.js';
export { IdleDetector, type KeepAliveOptions } from './connection/idle-detector.js';
export { remoteOf } from './connection/remote.js';
export { formatToken, narrowPolicy, parseAccessFile } from './security/access-file.js';
export { checkPolicy, checkRole, type AccessPolicy, type CertificateRule } from './security/access-policy.js';
export { Authenticator, type Caller, type ConnectionCredentials } from './security/authenticator.js';
export { isOutOfDate, namesOf } from './security/certificate-names.js';
export { exposureOf, isLoopback } from './security/exposure.js';
export { Gate, guarded, ConnectionGuard, type ServiceHandlers } from './security/gate.js';
export { DEFAULT_NODE_NAME, NodeName } from './security/node-name.js';
export { RefusalLog } from './security/refusal-log.js';
export { createToken, TokenTable, type TokenRecord } from './security/token.js';
export { WatchedFiles } from './security/watched-files.js';
export {
  dialTls,
  nodeNameOf,
  peerProblem,
  reloadServer,
  securityOf,
  serverTls,
  type ClientTlsOptions,
  type DialTls,
  type Pem,
  type TlsOptions,
} from './security/tls.js';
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
