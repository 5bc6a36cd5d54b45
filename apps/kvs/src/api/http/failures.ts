import { CrossShardError, KvsError, type KvsErrorCode, StaleTokenError } from '@lolraft/kvs-client';
import { asKvsError } from '@lolraft/kvs-client/internal';
import type { FailureBody } from '@lolraft/node';
import { isResponseLost } from '../../machine/values/salvage.js';

const STATUS: Readonly<Record<KvsErrorCode, number>> = {
  INVALID: 400,
  COMPACTED: 410,
  FUTURE_REVISION: 404,
  TOO_MANY_KEYS: 400,
  RESPONSE_TOO_LARGE: 400,
  STALE_TOKEN: 409,
  TOO_MANY_GUARDS: 507,
  LEASE_NOT_FOUND: 404,
  LEASE_EXISTS: 409,
  KEY_NOT_FOUND: 404,
  MOVED: 410,
  QUOTA_EXCEEDED: 507,
  NOT_ON_SHARDS: 501,
};

/** The HTTP status and body for an error of the store; undefined for all other errors. */
export function kvsFailure(thrown: unknown): { readonly status: number; readonly body: FailureBody } | undefined {
  const error = asKvsError(thrown);
  if (error instanceof CrossShardError) {
    const { message, outcome, retryable, shards } = error;
    return { status: 400, body: { code: 'CROSS_SHARD', message, outcome, retryable, details: { shards } } };
  }
  if (isResponseLost(error)) {
    const { appCode, message, outcome, retryable } = error;
    // Clients repeat a request after a status of 500 or more, and that would apply the command again.
    return { status: 424, body: { code: appCode, message, outcome, retryable } };
  }
  if (!(error instanceof KvsError)) return undefined;
  const { code, message, outcome, retryable } = error;
  const details = error instanceof StaleTokenError ? { token: error.token, newest: error.newest } : undefined;
  const body: FailureBody = { code, message, outcome, retryable, ...(details === undefined ? undefined : { details }) };
  return { status: STATUS[code], body };
}
