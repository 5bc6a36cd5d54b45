// Only the client side of the gRPC package is needed here.
export { GrpcClientTransport } from '@lolraft/transport-grpc';
