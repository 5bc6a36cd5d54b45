// For the simulator of raft-testkit only. Nothing here is promised to stay.
export { copyEnvelope as copyReceivedEnvelope, copyResponse } from './network/copy.js';
export { copyEnvelope } from './network/copy-envelope.js';
export { MemoryStream } from './network/memory-stream.js';
