import type { LeaseAliases } from '../../../machine/leases/lease-aliases.js';
import type { Store } from '../../../machine/state/store.js';
import type { MethodResult } from '../contract.js';
import { Pages, viewOf } from '../paging/pages.js';
import type { proto } from '../wire.js';

type KeyValue = proto.KeyValue.$Properties;

/** The fields by which the responses of etcd's API lead to keys. */
interface WithKeys {
  kv?: KeyValue | null;
  prev_kv?: KeyValue | null;
  kvs?: readonly KeyValue[] | Pages<KeyValue> | null;
  prev_kvs?: readonly KeyValue[] | null;
  responses?: readonly WithKeys[] | null;
  response_put?: WithKeys | null;
  response_range?: WithKeys | null;
  response_delete_range?: WithKeys | null;
  response_txn?: WithKeys | null;
  range_response?: WithKeys | null;
}

/** Replaces the native lease ids in the responses of one call with their aliases. Make it before the call reads. */
export class AliasRewriter {
  readonly #state: () => Store;
  /** A compaction may drop an alias between the read and the response. */
  readonly #before: LeaseAliases | undefined;

  constructor(state: () => Store) {
    const { aliases } = state().leases;
    this.#state = state;
    this.#before = aliases.size === 0 ? undefined : aliases.clone();
  }

  /** Changes the response in place. */
  rewrite<T extends object>(response: T): T {
    // Pages are read later, from their view.
    const { aliases } = (viewOf(response)?.store ?? this.#state()).leases;
    const before = this.#before;
    if (aliases.size > 0 || before !== undefined) rewriteBody(response, (id) => aliases.get(id) ?? before?.get(id));
    return response;
  }

  async rewriteResult<T extends object>(pending: Promise<MethodResult<T>>): Promise<MethodResult<T>> {
    const result = await pending;
    this.rewrite(result.body);
    return result;
  }
}

type AliasOf = (id: number) => bigint | undefined;

function rewriteBody(body: WithKeys, aliasOf: AliasOf): void {
  const { kv, prev_kv, kvs, prev_kvs, responses } = body;
  rewriteKeys([kv, prev_kv], aliasOf);
  rewriteKeys(prev_kvs ?? [], aliasOf);
  if (kvs instanceof Pages) body.kvs = new Pages(() => rewritePages(kvs, aliasOf));
  else rewriteKeys(kvs ?? [], aliasOf);
  const { response_put, response_range, response_delete_range, response_txn, range_response } = body;
  const inner = response_put ?? response_range ?? response_delete_range ?? response_txn ?? range_response;
  for (const each of inner ? [inner] : (responses ?? [])) rewriteBody(each, aliasOf);
}

async function* rewritePages(pages: Pages<KeyValue>, aliasOf: AliasOf): AsyncGenerator<readonly KeyValue[]> {
  for await (const page of pages) {
    rewriteKeys(page, aliasOf);
    yield page;
  }
}

function rewriteKeys(kvs: readonly (KeyValue | null | undefined)[], aliasOf: AliasOf): void {
  for (const kv of kvs) if (typeof kv?.lease === 'number') kv.lease = aliasOf(kv.lease) ?? kv.lease;
}
