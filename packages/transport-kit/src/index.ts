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
