import { crc32 } from 'node:zlib';
import type { Message } from './random-requests.js';

const SORT_FIELDS: Message = { VERSION: 'version', CREATE: 'create_revision', MOD: 'mod_revision', VALUE: 'value' };

/** Bytes as short texts, 64-bit numbers as numbers if they fit, and of each header the revision alone. */
export function plain(value: Message): Message;
export function plain(value: unknown): unknown;
export function plain(value: unknown): unknown {
  if (Buffer.isBuffer(value)) return value.length > 24 ? `${value.length}#${crc32(value)}` : value.toString();
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value === 'string' && /^-?\d{1,15}$/.test(value)) return Number(value);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value);
  return Object.fromEntries(entries.map(([name, each]) => [name, plain(name === 'header' ? each?.revision : each)]));
}

/** Takes out what depends on chance, on the clock, or on which server it is. Differences are in `KNOWN`, not here. */
export function comparable(method: string, request: Message, response: Message): Message {
  if (response['error'] !== undefined) return response;
  switch (method) {
    case 'KV.Range':
      return { ...withoutOptionalFields(response), kvs: withoutTies(request, response) };
    case 'KV.Txn':
      return comparableTxn(request, withoutOptionalFields(response));
    case 'Lease.LeaseTimeToLive':
      return { ...response, TTL: Math.sign(response['TTL']), keys: response['keys'].sort() };
    case 'Auth.Authenticate':
      return { ...response, token: response['token'] !== '' };
    case 'Cluster.MemberList':
      return { ...response, members: describeMember(response['members'][0]) };
    case 'Maintenance.Status': {
      const { header, errors, isLearner, leader, dbSize } = response;
      return { header, errors, isLearner, hasLeader: leader !== 0, hasSize: dbSize > 0 };
    }
    default:
      return response;
  }
}

/** JSON leaves out empty values and leases. Whether a range has any depends on which of the keys that tie it has. */
function withoutOptionalFields(response: Message): Message {
  const fields = response['fields']?.filter((field: string) => !/\.kvs\.(value|lease):/.test(field));
  return { ...response, fields };
}

function describeMember({ ID, name, peerURLs, clientURLs, isLearner }: Message): Message {
  return { isNamed: ID !== 0 && name !== '' && peerURLs.length > 0, hasClientUrl: clientURLs.length > 0, isLearner };
}

function comparableTxn(request: Message, response: Message): Message {
  const operations = response['succeeded'] ? request['success'] : request['failure'];
  const responses = response['responses'].map((each: Message, i: number) => {
    const { response_range, response_txn } = each;
    if (response_range) return { response_range: comparable('KV.Range', operations[i].request_range, response_range) };
    return response_txn ? { response_txn: comparableTxn(operations[i].request_txn, response_txn) } : each;
  });
  return { ...response, responses };
}

/** etcd's sort is not stable. So keys that tie are put in order, and those that tie at the limit are left out. */
function withoutTies({ sort_target }: Message, { kvs, more }: Message): unknown {
  const field = SORT_FIELDS[sort_target];
  if (field === undefined) return kvs;
  const order = kvs.map((kv: Message) => kv[field]);
  const certain = kvs.filter((kv: Message) => !more || kv[field] !== order.at(-1));
  return { order, kvs: certain.sort((a: Message, b: Message) => (a['key'] < b['key'] ? -1 : 1)) };
}
