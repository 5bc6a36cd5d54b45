import { itemPieces } from '@lolraft/app/parts';
import { ByteWriter } from '../codec/byte-writer.js';
import type { Shape } from '../codec/shape.js';
import type { RequestId, SessionId } from '../model/ids.js';
import type { Store } from '../state/store.js';
import {
  checkpointItem,
  claimItem,
  clockItem,
  flagsItem,
  head,
  namespaceItem,
  objectItem,
  sessionItem,
  STATE_VERSION,
  stakeItem,
  tokensItem,
  VERSION_WITHOUT_CHECKPOINTS,
  VERSION_WITHOUT_RECOVERY,
  VERSION_WITHOUT_TOKENS,
  VERSION_WITHOUT_UPGRADE,
} from './format.js';

/**
 * Lazily encodes a state (see `format.ts`) in chunks of at most 64 KiB. The store must not change during the
 * iteration, so pass a clone.
 */
export function encodeState(store: Store): Generator<Uint8Array, void, undefined> {
  return itemPieces(versionOf(store), itemsOf(store));
}

/** The lowest version that can hold the state. */
function versionOf({ trees, isRecovered, tokens, isUpgraded }: Store): number {
  if (isUpgraded) return STATE_VERSION;
  if (tokens !== undefined) return VERSION_WITHOUT_UPGRADE;
  if (isRecovered) return VERSION_WITHOUT_TOKENS;
  return trees.checkpoints.size === 0 ? VERSION_WITHOUT_CHECKPOINTS : VERSION_WITHOUT_RECOVERY;
}

function item<T>(shape: Shape<T>, value: T): Uint8Array {
  const writer = new ByteWriter();
  shape.write(writer, value);
  return writer.finish();
}

function* itemsOf({ trees, clock, isRecovered, tokens, isUpgraded }: Store): Generator<Uint8Array, void, undefined> {
  const { namespaces, sessions, objects, stakes, claims, checkpoints } = trees;
  yield item(head, {
    namespaces: namespaces.size,
    sessions: sessions.size,
    objects: objects.size,
    stakes: stakes.size,
    claims: claims.size,
  });
  if (checkpoints.size > 0 || isRecovered || isUpgraded)
    yield item(clockItem, { clock, checkpoints: checkpoints.size });
  if (isUpgraded) yield item(flagsItem, { isRecovered, tokens });
  else if (tokens !== undefined) yield item(tokensItem, tokens);
  for (const namespace of namespaces.values()) yield item(namespaceItem, namespace);
  for (const session of sessions.values()) yield item(sessionItem, session);
  for (const object of objects.values()) yield item(objectItem, object);
  for (const stake of stakes.values()) yield item(stakeItem, stake);
  for (const [[sessionNo = 0, request = 0], claim] of claims.entries())
    yield item(claimItem, { sessionNo, request: request as RequestId, claim });
  for (const [id, deadline] of checkpoints.entries()) yield item(checkpointItem, { id: id as SessionId, deadline });
}
