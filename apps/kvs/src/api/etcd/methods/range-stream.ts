import { nextKey, type RangeRequest, type RangeResult } from '@lolraft/kvs-client';
import type { LocalStore } from '../../../service/local-store.js';
import { keyValueOf } from './responses.js';
import { unsupported } from '../errors.js';
import type { ResponseWriter } from '../server-stream.js';
import { EtcdRange } from './range.js';
import type { proto } from '../wire.js';

type Pages = AsyncGenerator<RangePage, void, undefined>;

export interface RangeStreamDeps {
  readonly store: LocalStore;
  readonly header: (revision: number) => proto.ResponseHeader.$Properties;
  /** Waits for the next leader if there is none. */
  readonly retryWithoutLeader: <T>(attempt: () => Promise<T>) => Promise<T>;
}

/** Streams a range page by page. @throws {EtcdError | KvsError | RaftError} */
export async function streamRange(
  { store, header, retryWithoutLeader }: RangeStreamDeps,
  request: proto.RangeRequest.$Properties,
  writer: ResponseWriter,
): Promise<void> {
  const wanted = new EtcdRange(request);
  if (wanted.needsAll) throw unsupported('RangeStream supports neither custom sort orders nor revision filters');
  const [first, others] = await retryWithoutLeader(async (): Promise<[IteratorResult<RangePage, void>, Pages]> => {
    const pages = pagesOf(store, wanted);
    return [await pages.next(), pages];
  });
  for (let next = first; next.done !== true; next = await others.next()) {
    const { revision, result, isLast } = next.value;
    const { more, count } = result;
    const kvs = result.kvs.map(keyValueOf);
    // Only the last message has the fields that describe the entire range.
    await writer.send({ range_response: isLast ? { header: header(revision), kvs, more, count } : { kvs } });
  }
}

interface RangePage {
  /** The store's revision when the first page was read. */
  readonly revision: number;
  /** `count` is that of the whole range. */
  readonly result: RangeResult;
  readonly isLast: boolean;
}

/** All pages of a range at one revision: the requested one, or that of the first page. */
async function* pagesOf(store: LocalStore, wanted: EtcdRange): AsyncGenerator<RangePage, void, undefined> {
  yield* pagesFrom(store, wanted, await readFirst(store, wanted));
}

type FirstPage = Pick<RangePage, 'revision' | 'result'>;

function readFirst(store: LocalStore, { request, isSerializable }: EtcdRange): Promise<FirstPage> {
  return store.read(request, isSerializable ? 'local' : 'linearizable');
}

async function* pagesFrom(
  store: LocalStore,
  wanted: EtcdRange,
  first: FirstPage,
): AsyncGenerator<RangePage, void, undefined> {
  const { count } = first.result;
  let { result } = first;
  for (let found = 0; ; ) {
    found += result.kvs.length;
    const nextRequest = nextRequestOf(wanted, first, result, found);
    yield { revision: first.revision, result: { ...result, count }, isLast: nextRequest === undefined };
    if (nextRequest === undefined) return;
    // A local read is enough: this node had that revision when it served the first page.
    ({ result } = await store.read(nextRequest, 'local'));
  }
}

/** The request for the next page; undefined after the last one. @param found The number of keys so far. */
function nextRequestOf(
  { request, limit }: EtcdRange,
  first: FirstPage,
  { more, kvs }: RangeResult,
  found: number,
): RangeRequest | undefined {
  const last = more && (limit === 0 || found < limit) ? kvs.at(-1) : undefined;
  const key = last && nextKey(last.key);
  if (key === undefined) return undefined;
  const revision = request.revision === 0 ? first.revision : request.revision;
  return { ...request, key, revision, limit: limit === 0 ? 0 : limit - found };
}
