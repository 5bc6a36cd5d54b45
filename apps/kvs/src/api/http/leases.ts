import { milliseconds } from '@lolraft/cli/internal';
import { KvsError, PAGE_KEYS } from '@lolraft/kvs-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { type HttpResponse, json } from '@lolraft/node';
import type { RouteContext } from './route-context.js';

/** `POST /v1/leases?ttl=30s`: grants a lease. */
export async function grant({ store, query }: RouteContext): Promise<HttpResponse> {
  const ttl = query.required('ttl', ttlOf(query.text('ttl')));
  const chosen = query.number('id');
  query.end();
  const { id: lease } = await store.grantLease(ttl, chosen);
  return json(201, { lease, ttl });
}

function ttlOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : milliseconds(text, 'ttl');
}

/** `PUT /v1/leases/:lease`: renews the lease. */
export async function renew({ store, query, request }: RouteContext): Promise<HttpResponse> {
  query.end();
  const lease = leaseOf(request.parameters['lease']);
  const ttl = await store.renewLease(lease);
  if (ttl === 0) throw noLease(lease);
  return json(200, { lease, ttl });
}

/** `DELETE /v1/leases/:lease`: ends the lease, and deletes its keys. */
export async function revoke({ store, query, request }: RouteContext): Promise<HttpResponse> {
  query.end();
  return json(200, await store.revokeLease(leaseOf(request.parameters['lease'])));
}

/** `GET /v1/leases/:lease`: describes the lease, with the time that is left and its first keys. */
export async function describe({ store, query, request, respond }: RouteContext): Promise<HttpResponse> {
  query.end();
  const id = leaseOf(request.parameters['lease']);
  const time = await store.leaseTime(id);
  const { result } = await store.read({ type: 'lease', id, limit: PAGE_KEYS, after: new Uint8Array(0) });
  if (time === undefined || result.lease === undefined) throw noLease(id);
  const { keys, more, lease } = result;
  return respond.json(200, { lease: id, ttl: time.ttl, left: time.left, count: lease.keys, keys, more });
}

/** `GET /v1/leases`: lists leases in the order of ids. `after` takes the last id of the previous page. */
export async function list({ store, query, respond }: RouteContext): Promise<HttpResponse> {
  const [after = 0, limit = 0] = [query.number('after'), query.number('limit')];
  query.end();
  const { result } = await store.read({ type: 'leases', after, limit });
  return respond.json(200, {
    leases: result.leases.map(({ id, ttl, keys }) => ({ lease: id, ttl, count: keys })),
    more: result.more,
  });
}

function leaseOf(text = ''): number {
  const id = Number(text);
  if (/^\d{1,16}$/.test(text) && Number.isSafeInteger(id)) return id;
  throw new InvalidArgumentError(`a lease id must be an integer, not ${JSON.stringify(text)}`);
}

function noLease(id: number): KvsError {
  return new KvsError('LEASE_NOT_FOUND', `there is no lease ${id}, or not any more`);
}
