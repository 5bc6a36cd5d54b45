import { status } from '@grpc/grpc-js';
import type { Message, Request } from './random-requests.js';

/** A way in which kvs differs from etcd, or an older etcd from the newest. */
export type Difference = (
  | { /** Words with which docs/reference/etcd.md lists it. */ readonly listed: string }
  | { /** What etcd did before 3.7. kvs does what 3.7 does. */ readonly formerly: string }
) & {
  /** Such requests are not sent: they would leave the two stores different, or have nothing to compare. */
  readonly skips?: (request: Request) => boolean;
  /** Takes the difference out of a response of either server. */
  readonly masks?: (response: Message, request: Request) => Message;
  /** Whether the two responses differ in this way. */
  readonly explains?: (ours: Message, theirs: Message, request: Request) => boolean;
};

/** All objects within a message, and the message itself. */
function partsOf(value: unknown): Message[] {
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return [];
  return [value, ...Object.values(value).flatMap(partsOf)];
}

const has = ({ message }: Request, test: (part: Message) => boolean): boolean => partsOf(message).some(test);
const is = ({ method }: Request, ...names: string[]): boolean => names.includes(method.replace(/.*\./, ''));

const codeOf = ({ error }: Message): unknown => error?.[0];
const textOf = ({ error }: Message): string | undefined => error?.[1];

/** A response without these fields, at any depth. */
function without(value: Message, ...names: string[]): Message;
function without(value: unknown, ...names: string[]): unknown;
function without(value: unknown, ...names: string[]): unknown {
  const isKept = (name: unknown): boolean => typeof name !== 'string' || !names.some((one) => name.includes(`.${one}`));
  if (Array.isArray(value)) return value.filter(isKept).map((each) => without(each, ...names));
  if (typeof value !== 'object' || value === null) return value;
  const kept = Object.entries(value).filter(([name]) => !names.includes(name));
  return Object.fromEntries(kept.map(([name, each]) => [name, without(each, ...names)]));
}

const hasTargetOnly = (range: Message): boolean => range['sort_order'] === 'NONE' && range['sort_target'] !== 'KEY';
const isEmpty = ({ key, range_end }: Message): boolean => range_end?.[0] > 0 && Buffer.compare(key, range_end) >= 0;
const isOfUser = ({ user }: Request): boolean => user !== undefined && user !== 'root';
const refusalOf = (response: Message): string => textOf(response) ?? response['cancel_reason'] ?? '';
const ABOUT_CALLER = /permission denied|user name is empty|invalid auth token/;

export const KNOWN: readonly Difference[] = [
  {
    listed: '**A negative revision**',
    skips: (request) => has(request, (part) => Number(part['request_range']?.revision) < 0),
  },
  {
    listed: '**A sort target without an order**',
    skips: (request) =>
      has(request, (part) => hasTargetOnly(part) && (part['limit'] > 0 || is(request, 'RangeStream'))),
  },
  {
    listed: '**Comparing leases by `<` or `>`**',
    skips: (request) => has(request, (part) => /LESS|GREATER/.test(part['result']) && Number(part['lease']) >= 2 ** 52),
  },
  {
    listed: '**With `keys_only`**',
    masks: (response, request) => (has(request, (part) => part['keys_only']) ? without(response, 'lease') : response),
  },
  {
    listed: '**RangeStream**',
    explains: (ours, theirs, request) =>
      is(request, 'RangeStream') &&
      codeOf(theirs) === status.UNIMPLEMENTED &&
      (codeOf(ours) === status.UNIMPLEMENTED ||
        request.message['min_mod_revision'] < 0 ||
        request.message['min_create_revision'] < 0),
  },
  {
    listed: '**Hashes**',
    skips: (request) => is(request, 'HashKV') && request.message['revision'] < 0,
    masks: (response, request) =>
      is(request, 'Hash') ? without(response, 'hash', 'compact_revision', 'hash_revision') : { ...response, hash: 0 },
  },
  {
    listed: '**The list of leases**',
    masks: (response) =>
      response['leases'] ? { ...response, leases: response['leases'].map(({ ID }: Message) => ID).sort() } : response,
  },
  {
    listed: '**Errors of locks and elections**',
    explains: (ours, theirs, { method }) =>
      /^(Lock|Election)\./.test(method) && codeOf(theirs) === status.UNKNOWN && textOf(ours) === textOf(theirs),
  },
  {
    listed: '**Headers.**',
    masks: (response, request) => (is(request, 'Campaign', 'Defragment') ? without(response, 'header') : response),
  },
  {
    listed: '**A new member**',
    explains: (ours, theirs, request) => is(request, 'MemberAdd') && codeOf(ours) === codeOf(theirs),
  },
  {
    listed: '**The addresses**',
    masks: (response, request) => (is(request, 'MemberList') ? without(response, 'hasClientUrl') : response),
  },
  {
    listed: '**The list of members**',
    explains: (_, theirs, request) => is(request, 'MemberList') && ABOUT_CALLER.test(refusalOf(theirs)),
  },
  {
    listed: '**AuthStatus**',
    explains: (ours, theirs, request) =>
      is(request, 'AuthStatus') && ours['enabled'] === true && codeOf(theirs) === status.UNAUTHENTICATED,
  },
  { listed: '**An empty range**', skips: (request) => isOfUser(request) && has(request, isEmpty) },
  {
    listed: '**The caller is checked first.**',
    explains: (ours, theirs, request) =>
      ABOUT_CALLER.test(refusalOf(ours)) &&
      (refusalOf(theirs) === ''
        ? is(request, 'Txn') && !has(request, (part) => 'key' in part)
        : !ABOUT_CALLER.test(refusalOf(theirs))),
  },
  {
    listed: '**A put of a missing key**',
    explains: (ours, theirs) => textOf(ours) === 'etcdserver: key not found' && codeOf(theirs) === status.NOT_FOUND,
  },
  {
    listed: '**A stream over JSON**',
    masks: (response, request) =>
      is(request, 'Watch', 'LeaseKeepAlive', 'Observe') ? { ...response, http: 0 } : response,
  },
  {
    formerly: 'refused a login with an invalid token',
    skips: (request) => is(request, 'Authenticate') && isOfUser(request),
  },
  { formerly: 'had other HTTP statuses', masks: (response) => ({ ...response, http: 0 }) },
  {
    formerly: 'had no header in Alarm',
    masks: (response, request) => (is(request, 'Alarm') ? without(response, 'header') : response),
  },
  { formerly: 'had no revision of the hash', masks: (response) => ({ ...response, hash_revision: 0 }) },
  {
    formerly: 'took a negative start revision',
    skips: ({ message }) => message['create_request']?.start_revision < 0,
  },
  {
    formerly: 'checked fewer rights',
    skips: (request) =>
      isOfUser(request) &&
      (/^(Lease|Cluster|Maintenance)\.|Compact/.test(request.method) ||
        request.message['create_request']?.range_end?.[0] === 0 ||
        (is(request, 'Txn') &&
          has(request, (part) => part['request_txn'] || part['request_put']?.lease || part['request_put']?.prev_kv))),
  },
  {
    formerly: 'named a missing lease before a wrong revision',
    explains: (ours, theirs, request) =>
      is(request, 'Txn') && codeOf(ours) === status.OUT_OF_RANGE && codeOf(theirs) === status.NOT_FOUND,
  },
  {
    formerly: 'had no RangeStream, AuthStatus or gzip',
    skips: (request) => is(request, 'RangeStream', 'AuthStatus') || request.via === 'gzip',
  },
  {
    formerly: 'granted permissions for empty ranges',
    skips: ({ message: { perm } }) => perm !== undefined && isEmpty(perm),
  },
];
