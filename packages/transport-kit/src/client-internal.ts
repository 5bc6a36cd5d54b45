// The values that `lolraft/client` needs, without the code of a node. Only for other packages of lol, and not stable.
export { invalidAddress } from './address.js';
export { FrameClientTransport } from './client/frame-client-transport.js';
export { CloseCode } from './connection/close-codes.js';
export { securityOf } from './security/tls.js';
export { isTransientStatus, isUnmountedStatus } from './connection/socket-reason.js';
