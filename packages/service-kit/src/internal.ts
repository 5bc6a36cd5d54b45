// An HTTP/2 and gRPC server with bounded memory, for the servers of lol. Not a public API: any release may change it.
export { Peer } from './grpc/caller.js';
export type {
  GrpcCaller,
  GrpcMethod,
  GrpcResponseSink,
  GrpcStreamHandler,
  GrpcStreamMethod,
  LongMessage,
} from './grpc/contract.js';
export { GrpcServer } from './grpc/server.js';
export { GrpcError, GrpcStatus } from './grpc/status.js';
export { PREFACE } from './http2/frames.js';
export { ResponseBody } from './http2/http-call.js';
export { CHECK_INTERVAL_MS, KEEP_ALIVE_MS, REQUEST_TIMEOUT_CHECKS, RESPONSE_TIMEOUT_CHECKS } from './http2/timeouts.js';
export { CapacityQueue } from './memory/capacity-queue.js';
export { MAX_BUDGET_BYTES, MemoryAccount, MemoryBudget, STALL_MS } from './memory/memory-budget.js';
