import { GrpcStatus } from '../grpc/status.js';

/**
 * etcd's error texts, which its clients compare. The codes are etcd's too, even if gRPC conventions suggest others.
 */
const ETCD_ERRORS = {
  emptyKey: [GrpcStatus.INVALID_ARGUMENT, 'key is not provided'],
  keyNotFound: [GrpcStatus.INVALID_ARGUMENT, 'key not found'],
  valueProvided: [GrpcStatus.INVALID_ARGUMENT, 'value is provided'],
  leaseProvided: [GrpcStatus.INVALID_ARGUMENT, 'lease is provided'],
  tooManyOperations: [GrpcStatus.INVALID_ARGUMENT, 'too many operations in txn request'],
  duplicateKey: [GrpcStatus.INVALID_ARGUMENT, 'duplicate key given in txn request'],
  invalidSortOption: [GrpcStatus.INVALID_ARGUMENT, 'invalid sort option'],
  compacted: [GrpcStatus.OUT_OF_RANGE, 'mvcc: required revision has been compacted'],
  futureRevision: [GrpcStatus.OUT_OF_RANGE, 'mvcc: required revision is a future revision'],
  noSpace: [GrpcStatus.RESOURCE_EXHAUSTED, 'mvcc: database space exceeded'],
  leaseExists: [GrpcStatus.FAILED_PRECONDITION, 'lease already exists'],
  leaseTooLong: [GrpcStatus.OUT_OF_RANGE, 'too large lease TTL'],
  leaseNotFound: [GrpcStatus.NOT_FOUND, 'requested lease not found'],
  memberNotFound: [GrpcStatus.NOT_FOUND, 'member not found'],
  addressTaken: [GrpcStatus.FAILED_PRECONDITION, 'Peer URLs already exists'],
  requestTooLarge: [GrpcStatus.INVALID_ARGUMENT, 'request is too large'],
  tooManyRequests: [GrpcStatus.RESOURCE_EXHAUSTED, 'too many requests'],
  authenticationFailed: [GrpcStatus.INVALID_ARGUMENT, 'authentication failed, invalid user ID or password'],
  authenticationOff: [GrpcStatus.FAILED_PRECONDITION, 'authentication is not enabled'],
  invalidToken: [GrpcStatus.UNAUTHENTICATED, 'invalid auth token'],
  permissionDenied: [GrpcStatus.PERMISSION_DENIED, 'permission denied'],
  noPasswordUser: [GrpcStatus.UNKNOWN, 'authentication failed, password was given for no password user', 'auth'],
  rootUserMissing: [GrpcStatus.FAILED_PRECONDITION, 'root user does not exist'],
  rootRoleMissing: [GrpcStatus.FAILED_PRECONDITION, 'root user does not have root role'],
  userExists: [GrpcStatus.FAILED_PRECONDITION, 'user name already exists'],
  userEmpty: [GrpcStatus.INVALID_ARGUMENT, 'user name is empty'],
  userNotFound: [GrpcStatus.FAILED_PRECONDITION, 'user name not found'],
  roleExists: [GrpcStatus.FAILED_PRECONDITION, 'role name already exists'],
  roleEmpty: [GrpcStatus.INVALID_ARGUMENT, 'role name is empty'],
  roleNotFound: [GrpcStatus.FAILED_PRECONDITION, 'role name not found'],
  roleNotGranted: [GrpcStatus.FAILED_PRECONDITION, 'role is not granted to the user'],
  permissionNotGiven: [GrpcStatus.INVALID_ARGUMENT, 'permission not given'],
  permissionNotGranted: [GrpcStatus.FAILED_PRECONDITION, 'permission is not granted to the role'],
  invalidManagement: [GrpcStatus.INVALID_ARGUMENT, 'invalid auth management'],
  oldRevision: [GrpcStatus.INVALID_ARGUMENT, 'revision of auth store is old'],
  noLeader: [GrpcStatus.UNAVAILABLE, 'no leader'],
  notLeader: [GrpcStatus.FAILED_PRECONDITION, 'not leader'],
  leaderChanged: [GrpcStatus.UNAVAILABLE, 'leader changed'],
  stopped: [GrpcStatus.UNAVAILABLE, 'server stopped'],
  timedOut: [GrpcStatus.UNAVAILABLE, 'request timed out'],
  badTransferee: [GrpcStatus.FAILED_PRECONDITION, 'bad leader transferee'],
  wrongDowngradeVersion: [GrpcStatus.INVALID_ARGUMENT, 'wrong downgrade target version format'],
  invalidDowngrade: [GrpcStatus.INVALID_ARGUMENT, 'invalid downgrade target version'],
  noDowngrade: [GrpcStatus.FAILED_PRECONDITION, 'no inflight downgrade job'],
  unknownMethod: [GrpcStatus.UNKNOWN, 'unknown method'],
  sessionExpired: [GrpcStatus.UNKNOWN, 'session is expired', 'mutex'],
  notElected: [GrpcStatus.UNKNOWN, 'not leader', 'election'],
  noneElected: [GrpcStatus.UNKNOWN, 'no leader', 'election'],
  noLeaderKey: [GrpcStatus.UNKNOWN, '"leader" field must be provided', ''],
} as const satisfies Readonly<Record<string, readonly [code: GrpcStatus, text: string, speaker?: string]>>;

export type EtcdErrorName = keyof typeof ETCD_ERRORS;

/** An error as a client of etcd's API receives it. */
export class EtcdError extends Error {
  readonly code: GrpcStatus;

  /** @param component The etcd component that prefixes the message; empty for no prefix. */
  constructor(code: GrpcStatus, text: string, options?: ErrorOptions, component = 'etcdserver') {
    super(component === '' ? text : `${component}: ${text}`, options);
    this.name = 'EtcdError';
    this.code = code;
  }
}

/** Whether this is an authentication or authorization error. */
export function isAuthError({ message }: EtcdError): boolean {
  return AUTH_MESSAGES.has(message);
}

/** The reason for a canceled watch. Auth errors have the format of Go's gRPC, because etcd's clients compare it. */
export function cancelReason(error: EtcdError): string {
  const { code, message } = error;
  if (!isAuthError(error)) return message;
  const [name = ''] = Object.entries(GrpcStatus).find(([, number]) => number === code) ?? [];
  const words = name.toLowerCase().split('_');
  const camelCase = words.map((word) => `${word.charAt(0).toUpperCase()}${word.slice(1)}`).join('');
  return `rpc error: code = ${camelCase} desc = ${message}`;
}

export function etcdError(name: EtcdErrorName, cause?: unknown): EtcdError {
  const [code, text, component]: readonly [GrpcStatus, string, string?] = ETCD_ERRORS[name];
  return new EtcdError(code, text, { cause }, component);
}

/** The error for a feature of etcd that this server lacks. The text names an alternative. */
export function unsupported(text: string): EtcdError {
  return new EtcdError(GrpcStatus.UNIMPLEMENTED, text);
}

const AUTH_MESSAGES: ReadonlySet<string> = new Set(
  (['userEmpty', 'invalidToken', 'permissionDenied'] as const).map((name) => etcdError(name).message),
);
