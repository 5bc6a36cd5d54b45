// Resumes feeds and watches. The nodes decide what is in them.
//
// 1. A stream that breaks begins again at the leader: a feed after its last position, a watch with a new result.
// 2. If a node lacks the position, or is of a release without feeds, the others are asked.
// 3. An outage ends no stream. The client gives up after its `timeout` only if it has never found its cluster,
//    because its endpoints may be wrong, or if the nodes that respond all refuse or fail the request.
import type {
  ErrorCode,
  Feed,
  FeedItem,
  FollowOptions,
  RaftError,
  WatchedResult,
  WatchQueryOptions,
} from '@lolraft/raft-core';
import {
  AbortedError,
  backoff,
  CancellableGenerator,
  checkPosition,
  ClosedError,
  copyBytes,
  decodeCommandPage,
  decodeResultPage,
  encodeFeedRequest,
  FEED_SERVICE,
  isSameValue,
  itemsOf,
  MethodNotFoundError,
  PermissionDeniedError,
  UnavailableError,
  waitFor,
} from '@lolraft/raft-core/client/internal';
import { asRaftError } from '../connections/link.js';
import type { AddressBook } from '../leader/address-book.js';
import type { LeaderSearch } from '../leader/leader-search.js';
import type { CheckedOptions } from '../options.js';
import { decide } from './retry.js';
import type { ServiceCalls } from './service-calls.js';

export interface FeedDeps {
  readonly options: Pick<CheckedOptions, 'clock' | 'backoff' | 'timeout' | 'group'>;
  readonly services: ServiceCalls;
  readonly addresses: AddressBook;
  readonly search: LeaderSearch;
  readonly isClosed: () => boolean;
}

type Method = 'Follow' | 'Watch';

/** The errors of a client that reaches no leader. */
const OUTAGE: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'NOT_LEADER']);

/** Attempts that fail at a leader before a stream gives up. One or two may meet elections. */
const MAX_IN_VAIN = 3;

const UPGRADE = 'follow and watch need lol 0.5.0: upgrade the nodes';

export function follow(deps: FeedDeps, options: FollowOptions): Feed<FeedItem> {
  const { group } = deps.options;
  let { after } = options;
  return itemsOf(async function* (signal) {
    if (after !== undefined) checkPosition(after);
    for await (const message of resume(deps, 'Follow', () => encodeFeedRequest({ group, after }), signal)) {
      const page = decodeCommandPage(message);
      after = page.at(-1)?.position ?? after;
      yield page;
    }
  }, options.signal);
}

/** Watches a query. It always reads the stream, whose buffers would keep outdated results for a slow consumer. */
export function watch(deps: FeedDeps, query: Uint8Array, options: WatchQueryOptions): Feed<WatchedResult> {
  const request = encodeFeedRequest({ group: deps.options.group, query });
  return new CancellableGenerator(async function* (signal) {
    let newest: WatchedResult | undefined;
    let last: WatchedResult | undefined;
    let failure: RaftError | undefined;
    let wake: (() => void) | undefined;
    const receive = async (): Promise<void> => {
      for await (const message of resume(deps, 'Watch', () => request, signal)) {
        newest = decodeResultPage(message).at(-1) ?? newest;
        wake?.();
      }
    };
    receive().catch((error: unknown) => {
      failure = asRaftError(error);
      wake?.();
    });
    for (;;) {
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      if (failure !== undefined) throw failure;
      const result = newest;
      newest = undefined;
      if (result === undefined) await new Promise<void>((resolve) => (wake = resolve));
      else if (!isSameValue(last, result)) {
        last = result;
        yield { ...result, value: copyBytes(result.value) };
      }
    }
  }, options.signal);
}

async function* resume(
  deps: FeedDeps,
  method: Method,
  request: () => Uint8Array,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, never, undefined> {
  const { clock, timeout } = deps.options;
  let node: string | undefined;
  let deadline = clock.now() + timeout;
  let failures = 0;
  /** Attempts in a row that have failed although they found a leader. */
  let inVain = 0;
  /** Why a node cannot serve the request, and the addresses that still may. */
  let search: { readonly error: RaftError; readonly left: string[] } | undefined;
  for (;;) {
    let error: RaftError = new UnavailableError('the node has ended the stream', 'not_applied');
    let isServed = false;
    const begunAt = clock.now();
    try {
      const call = { type: 'invokeStream', service: FEED_SERVICE, method, payload: request() } as const;
      const target = node === undefined ? undefined : { node };
      for await (const message of deps.services.stream(call, { signal, idempotent: true, ...target })) {
        isServed = true;
        yield message;
      }
    } catch (thrown) {
      error = withAdvice(asRaftError(thrown), method);
    }
    if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
    if (deps.isClosed()) throw new ClosedError('the client');
    if (isServed) [search, failures, deadline] = [undefined, 0, clock.now() + timeout];
    // A timeout proves nothing, because the client or the leader may just be slow.
    if (isServed || deps.search.foundAt <= begunAt + timeout / 2) inVain = 0;
    else if (error.code !== 'DEADLINE_EXCEEDED') inVain++;
    const isLacking = error.code === 'POSITION_GONE' || error.code === 'METHOD_NOT_FOUND';
    const isFinal = decide(error, true) === 'fail' || (error.code === 'APP_FAILED' && !isServed);
    if (search === undefined) {
      const refusal = deps.search.refusalSince(begunAt);
      if (isLacking) [search, deadline] = [{ error, left: deps.addresses.all }, clock.now() + timeout];
      else if (isFinal) throw error;
      else if (refusal === undefined && inVain < MAX_IN_VAIN && OUTAGE.has(error.code) && deps.search.hasFoundCluster)
        deadline = clock.now() + timeout;
      else if (inVain >= MAX_IN_VAIN || clock.now() >= deadline) throw refusal ?? error;
    } else if (node !== undefined && !isFinal && error.code !== 'GROUP_NOT_FOUND' && clock.now() < deadline) {
      // An endpoint that belongs to no member may never return.
      if (!deps.addresses.isShared(node)) search.left.push(node);
    }
    node = search?.left.shift();
    if (search !== undefined && node === undefined) throw search.error;
    if (isFinal) continue;
    const delay = backoff(deps.options.backoff, ++failures, () => clock.random());
    await waitFor(clock, delay, signal);
  }
}

function withAdvice(error: RaftError, method: Method): RaftError {
  if (error.code === 'METHOD_NOT_FOUND') return new MethodNotFoundError(FEED_SERVICE, method, UPGRADE);
  // Every role may watch, but a node wants `admin` for a method that it does not know.
  if (error.code === 'PERMISSION_DENIED' && method === 'Watch')
    return new PermissionDeniedError(`${error.message}. If the node runs an older release: ${UPGRADE}`);
  return error;
}
