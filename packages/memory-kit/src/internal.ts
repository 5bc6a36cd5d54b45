// Only for the simulator of raft-testkit. These exports are not stable.
export { copyEnvelope as copyReceivedEnvelope, copyResponse } from './network/copy.js';
export { copyEnvelope } from './network/copy-envelope.js';
export { MemoryStream } from './network/memory-stream.js';
