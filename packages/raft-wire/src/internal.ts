// Only for other packages of lol. These exports are not stable.
// eslint-disable-next-line lol/layering -- generated code is not compiled, so dist/ refers to it in src/.
export { descriptors } from '#generated/descriptors.js';
export { writePeerBatch } from './peer/encode-peer-batch.js';
export { MAX_BATCH_MESSAGES } from './peer/batch-fields.js';
export { creditFor, STREAM_WINDOW } from './service/limits.js';
export { checkedCall, writeClientFrame } from './service/client-frame.js';
export { writeServerFrame } from './service/server-frame.js';
export { decodeError, encodeError } from './error/error-codec.js';
export { DEFAULT_FRAME_LIMITS } from './framing/frame-limits.js';
export { decodeLinkMessage, encodeLinkMessage } from './grpc/link-message.js';
export { decodeMethodRequest, encodeMethodItem, encodeMethodResponse, SERVICE_METHODS } from './grpc/method-codec.js';
export { chooseProtocol, PROTOCOL_MIN, PROTOCOL_MAX } from './handshake/hello.js';
