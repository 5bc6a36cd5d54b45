import { RaftError, SnapshotStoreError, StorageFullError } from '@lolraft/raft-core';

/** The fields read from any SDK error. Its class varies, because services add their own. */
interface ServiceFailure {
  readonly name: string;
  readonly message: string;
  readonly status: number | undefined;
  readonly requestId: string | undefined;
}

const FULL = new Set(['QuotaExceeded', 'XMinioStorageFull', 'XMinioAdminBucketQuotaExceeded', 'InsufficientStorage']);
/** Transient errors with a status below 500. The credentials provider renews expired credentials. */
const TRANSIENT = new Set([
  'RequestTimeout',
  'RequestTimeTooSkewed',
  'ExpiredToken',
  'ExpiredTokenException',
  'TokenRefreshRequired',
  'OperationAborted',
  'ConditionalRequestConflict',
  'Throttling',
  'ThrottlingException',
  'TooManyRequests',
  'BadDigest',
]);
/** Client-side errors that persist until someone fixes the cause. */
const PERMANENT = new Set(['CredentialsProviderError', 'TokenProviderError', 'TypeError', 'RangeError']);

export function statusOf(error: unknown): number | undefined {
  return describe(error).status;
}

/** Whether the server reports a missing object. A missing bucket does not count. */
export function isNotFound(error: unknown): boolean {
  const { name, status } = describe(error);
  return (
    name === 'NoSuchKey' ||
    name === 'NotFound' ||
    (status === 404 && name !== 'NoSuchBucket' && name !== 'NoSuchUpload')
  );
}

export function isNoSuchUpload(error: unknown): boolean {
  const { name, status } = describe(error);
  return name === 'NoSuchUpload' || (status === 404 && name !== 'NoSuchBucket');
}

/**
 * Whether a HEAD request was rejected for an unknown reason: an expired token, a wrong clock or region, or no
 * permission.
 */
export function isUnexplained(error: unknown): boolean {
  const { status } = describe(error);
  return status === 400 || status === 403 || status === 301;
}

/** Whether the credentials are valid, but lack a permission. */
export function isDenied(error: unknown): boolean {
  return describe(error).name === 'AccessDenied';
}

/** Whether the server does not support the request. */
export function isNotImplemented(error: unknown): boolean {
  const { name, status } = describe(error);
  return name === 'NotImplemented' || status === 501 || status === 405;
}

/** Whether the server rejected a conditional header as unknown or unsupported. */
export function isConditionRefused(error: unknown): boolean {
  const { name, status } = describe(error);
  return isNotImplemented(error) || (status === 400 && (name === 'InvalidArgument' || name === 'InvalidRequest'));
}

/** Whether a copy got an empty response, as from a server that mistakes it for an upload without a body. */
export function isEmptyResponse(error: unknown): boolean {
  const { name, message } = describe(error);
  return name === 'InternalError' && message === 'S3 aborted request';
}

/**
 * Converts a failed request to an error that names the action, bucket, key and request id. Includes no header, so no
 * credentials. Returns a `RaftError` unchanged.
 */
export function failure(error: unknown, action: string, location: string): Error {
  if (error instanceof RaftError) return error;
  const { name, message, status, requestId } = describe(error);
  const details = [
    status === undefined ? [] : `status ${status}`,
    requestId === undefined ? [] : `request id ${requestId}`,
  ];
  const text =
    `${action} of ${location} failed: ${name}: ` +
    `${message}${details.flat().length === 0 ? '' : ` (${details.flat().join(', ')})`}`;
  if (FULL.has(name) || status === 507) return new StorageFullError(text);
  // The SDK's own error has the request and its headers in it.
  const cause = Object.assign(new Error(message), { name });
  return new SnapshotStoreError(text, { retryable: isTransient(name, status), cause });
}

function isTransient(name: string, status: number | undefined): boolean {
  if (TRANSIENT.has(name)) return true;
  if (status === undefined) return !PERMANENT.has(name);
  if (status === 501) return false;
  // An unreadable 2xx response came from a proxy or was truncated.
  return status >= 500 || status === 429 || status === 408 || (status >= 200 && status < 300);
}

function describe(error: unknown): ServiceFailure {
  if (!(error instanceof Error))
    return { name: 'Error', message: String(error), status: undefined, requestId: undefined };
  const metadata = '$metadata' in error && isRecord(error.$metadata) ? error.$metadata : {};
  const { httpStatusCode, requestId } = metadata;
  const code = 'code' in error && typeof error.code === 'string' && error.name === 'Error' ? error.code : error.name;
  return {
    name: code,
    message: error.message,
    status: typeof httpStatusCode === 'number' ? httpStatusCode : undefined,
    requestId: typeof requestId === 'string' ? requestId : undefined,
  };
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
