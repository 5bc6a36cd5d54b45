// The parts of lol that `wording.system.ts` bundles with other wording.
export { RaftClient } from '@lolraft/raft-client';
export { byHand, refusalRemedy, waitingErrorProblem, waitingNodeId } from '@lolraft/raft-client/internal';
export { isRevocation } from '@lolraft/raft-core/internal';
export { GrpcClientTransport, GrpcTransport } from '@lolraft/transport-grpc';
export { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
export { defineApp, start } from 'lolraft';
