// Only for other packages of lol, and not stable.
export { certificateEnd, expiryWarning } from './security/expiry.js';
export { appendLine, appendMadeLine, decodeText, fileNamed, readPemFile, readTextFile } from './security/text-file.js';
export { certificatesIn, checkKeyPair, identifiesMembers, lostNodeName, trustOptions } from './security/tls.js';
export { Renewals } from './security/renewals.js';
export { signatureSync } from './security/watched-files.js';
export { revocationCheck } from './security/revocation.js';
export { encodeEarlyCalls, encodeFirstFrames } from './client/early-calls.js';
export type { CarrierCall } from './carrier.js';
export { connectRenewing } from './client/renewing-connection.js';
export { socketReason } from './connection/socket-reason.js';
export { parseDate, readDate } from './date.js';
export { nextTokenId, tokenName } from './security/token.js';
export { isAddressInUse, listenFailure } from './server/listen-failure.js';
export { ArrivalTimer, MIN_BYTES_PER_MS, TOO_SLOW } from './server/arrival-timer.js';
export { hostOf } from './address.js';
export { checkPorts, type DataPort, InsecurePortError, portAccess } from './security/port-rule.js';
export { NEEDS_CERTIFICATE } from './security/gate.js';
