/** Maximum messages per client or server frame. */
export const MAX_SERVICE_MESSAGES = 65_536;
/** The initial credit of each side of a duplex call, in bytes. */
export const STREAM_WINDOW = 256 * 1024;
/** Credit charged per message in addition to its bytes, so that empty messages are limited too. */
const MESSAGE_CREDIT = 64;

/** The credit that a message of a duplex call consumes. */
export function creditFor(message: Uint8Array): number {
  return MESSAGE_CREDIT + message.length;
}

/** Maximum characters in a `traceparent`. */
export const MAX_TRACEPARENT = 256;
/** Maximum characters in a `tracestate`: the length that W3C Trace Context recommends propagating. */
export const MAX_TRACESTATE = 512;
/** @limit Characters of a bearer credential. */
export const MAX_CREDENTIAL = 16_384;
/** Maximum bytes of an address in a status: 512 characters of up to three bytes each. */
export const MAX_ADDRESS_BYTES = 1536;
/** Maximum peers in a status. */
export const MAX_PEERS = 1024;
/** Maximum members in a status, the same as in a configuration. */
export const MAX_MEMBERS = 1024;
/** @limit Operations in one membership change. */
export const MAX_CHANGES = 1024;
/** Maximum settings in a request or response. */
export const MAX_SETTINGS = 256;
/** Maximum characters in a setting's name. */
export const MAX_SETTING_NAME = 128;
/** Maximum characters in a setting's string value. */
export const MAX_SETTING_TEXT = 1024;
/** Maximum problems in a status. Further ones are dropped. */
export const MAX_PROBLEMS = 256;
/** Failure messages are truncated to this many bytes. */
export const MAX_FAILURE_BYTES = 4096;
