import { decodeWith, ownBytes, scalars } from '@lolraft/proto-kit';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { proto } from '../codec/generated.js';
import type { KeyRange } from '../model/requests.js';

/** A watch that is asked for. */
export interface WatchBegin {
  readonly id: number;
  readonly range: KeyRange;
  /** 0: the next one. */
  readonly revision: number;
  readonly previous: boolean;
  readonly only: 'puts' | 'deletions' | undefined;
  readonly credit: number;
  /** In place of `revision`: the first change after this move. 0, or left out: none. */
  readonly move?: number;
}

/** What a client asks on a stream of watches; done in this order. */
export interface WatchRequest {
  /** Empty: `main`. Counts in the first one only. */
  readonly group: string;
  readonly end: readonly number[];
  readonly begin: readonly WatchBegin[];
  readonly credit: readonly { readonly id: number; readonly credit: number }[];
}

/** Many watches may begin at once. */
const MAX_FIELDS = 1_000_000;

/** @throws {InvalidArgumentError} on what is no request, or has a field that this build does not know. */
export function decodeWatchRequest(bytes: Uint8Array): WatchRequest {
  try {
    return decodeWith('a request to watch', bytes, { maxFields: MAX_FIELDS, strict: true }, (reader) => {
      const message = proto.WatchRequest.decode(reader);
      return {
        group: scalars(message).group,
        end: message.end,
        begin: message.begin.map(beginOf),
        credit: message.credit.map((one) => scalars(one)),
      };
    });
  } catch (error) {
    throw new InvalidArgumentError(error instanceof Error ? error.message : String(error));
  }
}

function beginOf(message: proto.WatchBegin.$Properties): WatchBegin {
  const { id, key, rangeEnd, revision, previous, noPuts, noDeletes, credit, move } = scalars(message);
  if (id === 0) throw new InvalidArgumentError('the id of a watch is 1 or more');
  if (key.length === 0) throw new InvalidArgumentError('the key is empty');
  if (noPuts && noDeletes) throw new InvalidArgumentError('a watch without puts and deletions has nothing to tell');
  const only = noPuts ? 'deletions' : noDeletes ? 'puts' : undefined;
  return { id, range: { key: ownBytes(key), rangeEnd: ownBytes(rangeEnd) }, revision, previous, only, credit, move };
}
