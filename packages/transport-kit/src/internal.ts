// Only for other packages of lol, and not stable.
export { certificateEnd, expiryWarning } from './security/expiry.js';
export { appendLine, appendMadeLine, decodeText, fileNamed, readPemFile, readTextFile } from './security/text-file.js';
export {
  certificatesIn,
  checkKeyPair,
  identifiesMembers,
  lostNodeName,
  trustOptions,
  dialTls,
  nodeNameOf,
  reloadServer,
  securityOf,
  serverTls,
} from './security/tls.js';
export { Renewals } from './security/renewals.js';
export { signatureSync } from './security/watched-files.js';
export { revocationCheck } from './security/revocation.js';
export { encodeEarlyCalls, encodeFirstFrames } from './client/early-calls.js';
export type { CarrierCall } from './carrier.js';
export { connectRenewing } from './client/renewing-connection.js';
export { socketReason } from './connection/socket-reason.js';
export { parseDate, readDate } from './date.js';
export { nextTokenId, tokenName, TokenTable } from './security/token.js';
export { isAddressInUse, listenFailure } from './server/listen-failure.js';
export { ArrivalTimer, MIN_BYTES_PER_MS, TOO_SLOW } from './server/arrival-timer.js';
export { hostOf, checkMemberAddress, formatAddress, isEveryInterface, parseListen } from './address.js';
export {
  callerProblem,
  checkPorts,
  type DataPort,
  InsecurePortError,
  portAccess,
  proxyOrigin,
} from './security/port-rule.js';
export { NEEDS_CERTIFICATE } from './security/gate.js';
export { Connection, NO_OWNER } from './connection/connection.js';
export { FRAME_OPTIONS } from './frame-transport.js';
export { unfragmentedFraming } from './connection/framing.js';
export { resolveLimits, resolveTimings } from './limits.js';
export { Inbox } from './streams/inbox.js';
export { PipelinedClient } from './client/pipelined-client.js';
export { costOf, ServedCall } from './server/served-call.js';
export { duplexResponses, ServedDuplex } from './server/served-duplex.js';
export { describeFault, toCallerError, tooLarge } from './server/served-error.js';
export { ServedStream, type StreamSink } from './server/served-stream.js';
export { IdleDetector } from './connection/idle-detector.js';
export { narrowPolicy } from './security/access-file.js';
export { checkPolicy, checkRole } from './security/access-policy.js';
export { namesOf } from './security/certificate-names.js';
export { isLoopback } from './security/loopback.js';
export { DEFAULT_NODE_NAME } from './security/node-name.js';
export { FlushScheduler } from './connection/flush-scheduler.js';
