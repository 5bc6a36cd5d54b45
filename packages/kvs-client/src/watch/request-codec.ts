import { decodeWith, ownBytes, scalars } from '@lolraft/proto-kit/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { proto } from '../codec/generated.js';
import type { KeyRange } from '../model/requests.js';

/** A request to start a watch. */
export interface WatchBegin {
  readonly id: number;
  readonly range: KeyRange;
  /** The first revision to send. 0: the next one. */
  readonly revision: number;
  readonly previous: boolean;
  readonly only: 'puts' | 'deletions' | undefined;
  readonly credit: number;
  /** Start after this move, instead of at `revision`. Ignored if 0 or absent. */
  readonly move?: number;
}

/** A client's message on a watch stream. The fields are processed in this order. */
export interface WatchRequest {
  /** The Raft group; empty means `main`. Read only from the stream's first message. */
  readonly group: string;
  readonly end: readonly number[];
  readonly begin: readonly WatchBegin[];
  readonly credit: readonly { readonly id: number; readonly credit: number }[];
}

/** The limit of fields in a request. It is high, since many watches may begin at once. */
const MAX_FIELDS = 1_000_000;

/** @throws {InvalidArgumentError} if the request is malformed, or has an unknown field. */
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
    throw new InvalidArgumentError(errorMessage(error));
  }
}

function beginOf(message: proto.WatchBegin.$Properties): WatchBegin {
  const { id, key, rangeEnd, revision, previous, noPuts, noDeletes, credit, move } = scalars(message);
  if (id === 0) throw new InvalidArgumentError('the id of a watch is 1 or more');
  if (key.length === 0) throw new InvalidArgumentError('the key is empty');
  if (noPuts && noDeletes) throw new InvalidArgumentError('a watch without puts and deletions has no events');
  const only = noPuts ? 'deletions' : noDeletes ? 'puts' : undefined;
  return { id, range: { key: ownBytes(key), rangeEnd: ownBytes(rangeEnd) }, revision, previous, only, credit, move };
}
