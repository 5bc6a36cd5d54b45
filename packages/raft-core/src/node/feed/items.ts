// What `follow` and `watch` take and yield, on nodes and on clients.
import { onAbort } from '../../internal/abort.js';
import { CancellableGenerator } from '../../internal/cancellable-generator.js';
import { AbortedError, InvalidArgumentError, ProtocolError } from '../../model/errors.js';
import { checkOptionNames } from '../../model/option-names.js';
import type { Codec } from '../app/codec.js';
import type { CommandRefusal } from './outcomes.js';

export interface WatchQueryOptions {
  /** Ends the loop with an `AbortedError`. */
  readonly signal?: AbortSignal | undefined;
}

export interface FollowOptions extends WatchQueryOptions {
  /** The position of an item of `follow` or `watch`. Default: before the first command that the group ever had. */
  readonly after?: string | undefined;
}

export const WATCH_OPTIONS = { signal: true };

/**
 * A feed that overlooked its position would repeat all commands, so it takes no unknown option.
 * @throws {InvalidArgumentError}
 */
export function checkFollowOptions(what: string, options: FollowOptions): void {
  if (Object(options) !== options) throw new InvalidArgumentError(`${what} takes its position as { after: position }`);
  checkOptionNames(what, options, { ...WATCH_OPTIONS, after: true }, { only: true });
}

/** A command that the app has got. */
export interface FeedItem<C = Uint8Array> {
  /** Store this position with the item's effect, and pass it as `after` to continue. It has no meaning or order. */
  readonly position: string;
  readonly index: number;
  readonly command: C;
  /** The error, if a `typedApp` has refused the command. */
  readonly refusal: CommandRefusal | undefined;
}

/** A result of a watched query. */
export interface WatchedResult<A = Uint8Array> {
  readonly value: A;
  /** The value includes all commands up to this position, and no other. `follow` refuses one that is not exact. */
  readonly position: string;
}

/** An endless sequence. Leaving the loop ends it, also while it waits. */
export type Feed<T> = AsyncGenerator<T, void, undefined>;

/** Yields the items of the pages one by one. */
export function itemsOf<T>(
  pages: (signal: AbortSignal) => AsyncIterable<readonly T[]>,
  callerSignal: AbortSignal | undefined,
): Feed<T> {
  return new CancellableGenerator(async function* (signal) {
    for await (const page of pages(signal))
      for (const item of page) {
        if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
        yield item;
      }
  }, callerSignal);
}

export function decodeCommands<C>(feed: Feed<FeedItem>, codec: Codec<C>): Feed<FeedItem<C>> {
  return mapFeed(feed, (item) => {
    try {
      return { ...item, command: codec.decode(item.command) };
    } catch (error) {
      const advice = `use a codec that reads it, or skip it by following after ${JSON.stringify(item.position)}`;
      throw new ProtocolError(`the codec cannot decode the command at index ${item.index}: ${advice}`, error);
    }
  });
}

export function decodeResults<A>(feed: Feed<WatchedResult>, codec: Codec<A>): Feed<WatchedResult<A>> {
  return mapFeed(feed, ({ value, position }) => ({ value: codec.decode(value), position }));
}

function mapFeed<T, U>(feed: Feed<T>, map: (item: T) => U): Feed<U> {
  return new CancellableGenerator(async function* (signal) {
    onAbort(signal, () => void feed.return());
    for await (const item of feed) yield map(item);
  }, undefined);
}

/** Whether two results are equal. Compares four bytes at a time, because each run of each watch calls it. */
export function isSameValue(a: WatchedResult | undefined, { value }: WatchedResult): boolean {
  if (a?.value.length !== value.length) return false;
  const { length } = value;
  const one = new DataView(a.value.buffer, a.value.byteOffset, length);
  const other = new DataView(value.buffer, value.byteOffset, length);
  let at = 0;
  for (; at + 4 <= length; at += 4) if (one.getInt32(at, true) !== other.getInt32(at, true)) return false;
  for (; at < length; at++) if (one.getUint8(at) !== other.getUint8(at)) return false;
  return true;
}
