import type { KeyValue } from '@lolraft/kvs-client';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import type { WatchedChange } from '../../../service/watch/watched-change.js';
import { keyValueOf } from '../methods/responses.js';
import { type Int64, proto } from '../wire.js';

const { EventType } = proto.Event;

/** A larger revision is sent in fragments, if the client allows that. */
const FRAGMENT_BYTES = 1024 * 1024;

function withLeaseAlias(kv: KeyValue, { aliases }: WatchedChange): proto.KeyValue.$Properties {
  const alias = aliases.get(kv.lease);
  return alias === undefined ? keyValueOf(kv) : { ...keyValueOf(kv), lease: alias };
}

function eventOf(change: WatchedChange): proto.Event.$Properties {
  const { kv, key, revision } = change;
  if (kv === undefined) return { type: EventType.DELETE, kv: { key, mod_revision: revision } };
  return { type: EventType.PUT, kv: withLeaseAlias(kv, change) };
}

/** Encodes events as the field `events` of a `WatchResponse`. Such bytes can be joined, and all streams share them. */
export class EventEncoding {
  static readonly BARE = new EventEncoding(eventOf);
  static readonly WITH_PREVIOUS = new EventEncoding((change) => {
    const { previous } = change;
    return previous === undefined ? eventOf(change) : { ...eventOf(change), prev_kv: withLeaseAlias(previous, change) };
  });

  /** For `WatchedChange.once`. */
  readonly encode: (change: WatchedChange) => Uint8Array;
  readonly #fragments = new WeakMap<readonly WatchedChange[], readonly Uint8Array[]>();

  private constructor(toEvent: typeof eventOf) {
    this.encode = (change) => encodeMessage(proto.WatchResponse, { events: [toEvent(change)] });
  }

  /** The events of one revision, cut between events into parts of the size of a fragment. */
  fragments(changes: readonly WatchedChange[]): readonly Uint8Array[] {
    if (changes.length === 1) return changes.map((change) => change.once(this.encode));
    const known = this.#fragments.get(changes);
    if (known !== undefined) return known;
    const fragments: Uint8Array[] = [];
    let events: Uint8Array[] = [];
    let bytes = 0;
    for (const change of changes) {
      const event = change.once(this.encode);
      if (bytes > 0 && bytes + event.length > FRAGMENT_BYTES) {
        fragments.push(Buffer.concat(events));
        events = [];
        bytes = 0;
      }
      events.push(event);
      bytes += event.length;
    }
    fragments.push(Buffer.concat(events));
    this.#fragments.set(changes, fragments);
    return fragments;
  }
}

/** A `WatchResponse` whose events are encoded already. */
export class EventsResponse implements proto.WatchResponse.$Properties {
  readonly header: proto.ResponseHeader.$Properties;
  readonly watch_id: Int64;
  readonly fragment: boolean;
  readonly encoded: readonly Uint8Array[];

  /** @param encoded comes from `EventEncoding`. */
  constructor(header: proto.ResponseHeader.$Properties, id: Int64, encoded: readonly Uint8Array[], fragment: boolean) {
    this.header = header;
    this.watch_id = id;
    this.fragment = fragment;
    this.encoded = encoded;
  }

  /** For JSON. Each call decodes them. */
  get events(): proto.Event.$Properties[] {
    return decodeMessage('WatchResponse', proto.WatchResponse, Buffer.concat(this.encoded)).events;
  }

  encode(): Uint8Array {
    const { header, watch_id, fragment } = this;
    return Buffer.concat([encodeMessage(proto.WatchResponse, { header, watch_id, fragment }), ...this.encoded]);
  }
}
