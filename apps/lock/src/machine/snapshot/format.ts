import type { TokenSkip } from '@lolraft/raft-core/internal';
import { PIECE_BYTES } from '@lolraft/app/parts/internal';
import { unknownVariant } from '../codec/envelope.js';
import { result } from '../codec/result-codec.js';
import { flag, hex128, list, number, optional, struct, text, union } from '../codec/shape.js';
import { kind, quotas, request, want } from '../codec/shapes.js';
import type { SessionId } from '../model/ids.js';
import { MAX_STAKE_REQUESTS } from '../model/quotas.js';
import type { Claim } from '../state/records.js';

/**
 * The snapshot format. It consists of these items, as `itemPieces` of app/parts writes them:
 *
 * | item | holds |
 * |---|---|
 * | head, 1 | the number of items of each other kind |
 * | clock, 1, since version 2 | the lease clock, and the number of checkpoints |
 * | tokens, 1, since version 4 | the skip of tokens, and the last token |
 * | flags, 1, since version 5, in place of tokens | whether the state is recovered, and its tokens if it has any |
 * | namespace, by name | name, custom quotas |
 * | session, by id | number, id, namespace, owner, ttlMs, epoch, floor |
 * | object, by namespace and name | number, namespace, name, kind, size |
 * | stake, by number | number, numbers of object and session, want, token, requests, leaves |
 * | claim, by session and request | number of the session, request, and the number of the stake or the result |
 * | checkpoint, by id, since version 2 | id of the session, deadline |
 * | end, 1 | CRC-32C |
 *
 * All other state (counts, queues) is derived from these items. The encoding depends only on the state: members that
 * have the same state write the same bytes, regardless of their history.
 */
export const STATE_VERSION = 5;
export const VERSION_WITHOUT_UPGRADE = 4;
/**
 * The version of a state recovered only by builds before cluster version 11. Its clock item may have no checkpoints.
 * Builds before cluster version 7 must refuse that state, because they would grant lower tokens.
 */
export const VERSION_WITHOUT_TOKENS = 3;
export const VERSION_WITHOUT_RECOVERY = 2;
/** A state without checkpoints is written in this version. Every release does so, and their bytes must agree. */
export const VERSION_WITHOUT_CHECKPOINTS = 1;

/** The maximum size of an item. */
export const MAX_ITEM_BYTES = PIECE_BYTES;

export interface Head {
  readonly namespaces: number;
  readonly sessions: number;
  readonly objects: number;
  readonly stakes: number;
  readonly claims: number;
}

export const head = struct<Head>({
  namespaces: number(),
  sessions: number(),
  objects: number(),
  stakes: number(),
  claims: number(),
});

export const clockItem = struct({ clock: number(), checkpoints: number() });

export const tokensItem = struct<TokenSkip>({ skip: number(), last: number() });

export const flagsItem = struct({ isRecovered: flag, tokens: optional(tokensItem) });

export const checkpointItem = struct({ id: hex128<SessionId>(), deadline: number() });

export const namespaceItem = struct({ name: text, quotas: optional(quotas) });

export const sessionItem = struct({
  no: number(),
  id: hex128<SessionId>(),
  namespace: text,
  owner: text,
  ttlMs: number(),
  epoch: number(),
  floor: number(),
});

export const objectItem = struct({ no: number(), namespace: text, name: text, kind, size: number() });

export const stakeItem = struct({
  no: number(),
  objectNo: number(),
  sessionNo: number(),
  want,
  token: number(),
  requests: list(request, MAX_STAKE_REQUESTS),
  leaves: list(request, MAX_STAKE_REQUESTS),
});

export const claimItem = struct({
  sessionNo: number(),
  request,
  claim: union<Claim, 'type'>(
    'type',
    { live: [0, { stake: number() }], settled: [1, { result }] },
    unknownVariant('a claim of the state'),
  ),
});
