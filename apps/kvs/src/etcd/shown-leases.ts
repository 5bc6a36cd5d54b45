import type { LeaseAliases } from '../state/lease-aliases.js';
import type { Store } from '../state/store.js';
import type { Answered } from './contract.js';
import { Pages, viewOf } from './pages.js';
import type { proto } from './wire.js';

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
export class ShownLeases {
  readonly #state: () => Store;
  /** A compaction may drop an alias between the read and the response. */
  readonly #before: LeaseAliases | undefined;

  constructor(state: () => Store) {
    const { aliases } = state().leases;
    this.#state = state;
    this.#before = aliases.size === 0 ? undefined : aliases.clone();
  }

  /** Changes the response in place. */
  show<T extends object>(response: T): T {
    // Pages are read later, from their view.
    const { aliases } = (viewOf(response)?.store ?? this.#state()).leases;
    const before = this.#before;
    if (aliases.size > 0 || before !== undefined) showIn(response, (id) => aliases.get(id) ?? before?.get(id));
    return response;
  }

  async answer<T extends object>(answering: Promise<Answered<T>>): Promise<Answered<T>> {
    const answered = await answering;
    this.show(answered.answer);
    return answered;
  }
}

type AliasOf = (id: number) => bigint | undefined;

function showIn(body: WithKeys, aliasOf: AliasOf): void {
  const { kv, prev_kv, kvs, prev_kvs, responses } = body;
  showInKeys([kv, prev_kv], aliasOf);
  showInKeys(prev_kvs ?? [], aliasOf);
  if (kvs instanceof Pages) body.kvs = new Pages(() => shownPages(kvs, aliasOf));
  else showInKeys(kvs ?? [], aliasOf);
  const { response_put, response_range, response_delete_range, response_txn, range_response } = body;
  const inner = response_put ?? response_range ?? response_delete_range ?? response_txn ?? range_response;
  for (const each of inner ? [inner] : (responses ?? [])) showIn(each, aliasOf);
}

async function* shownPages(pages: Pages<KeyValue>, aliasOf: AliasOf): AsyncGenerator<readonly KeyValue[]> {
  for await (const page of pages) {
    showInKeys(page, aliasOf);
    yield page;
  }
}

function showInKeys(kvs: readonly (KeyValue | null | undefined)[], aliasOf: AliasOf): void {
  for (const kv of kvs) if (typeof kv?.lease === 'number') kv.lease = aliasOf(kv.lease) ?? kv.lease;
}
