// The client.
export {
  RaftClient,
  type Answer,
  type AnswerEnd,
  type CommitOptions,
  type Committed,
  type ReadOptions,
  type NumberedOptions,
  type SessionNumber,
  type WatchOptions,
  type WriteOptions,
} from './raft-client.js';
export { RaftAppClient } from './raft-app-client.js';
export type { BackoffOptions, RaftClientOptions } from './options.js';

// The options of its calls.
export type { AddReplicaOptions, ChangeOptions, RaiseOptions, TuneOptions } from './administration.js';
export type { CallEnd } from './calls/call.js';
export type { CallerOptions } from './calls/calls.js';
export type { ServiceCallOptions, ServiceStreamOptions } from './calls/service-calls.js';

// Decodes responses.
export { asJson, asText } from './decode.js';
