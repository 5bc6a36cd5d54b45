import { scalars } from '@lolraft/proto-kit/internal';
import type { Failure, Grounds } from '@lolraft/raft-core/client/internal';
import { bounded } from '../protobuf/check.js';
import type { proto } from '../protobuf/generated.js';
import { cutText } from '../protobuf/text.js';
import { CODE } from './wire-error.js';

const MAX_ID_BYTES = 128;
const MAX_REFUSAL_BYTES = 1024;
const MAX_GROUPS_BYTES = 16 * 1024;

export function reasonToProto({ reason, facts = {} }: Grounds): proto.Reason.$Properties | null {
  if (reason === undefined) return null;
  const { node, peer, cluster, refusal } = facts;
  const groups = facts.groups?.join(' ');
  const cut = (text: string | undefined, bytes = MAX_ID_BYTES): string | null =>
    text === undefined ? null : cutText(text, bytes);
  return {
    name: reason,
    nodeId: cut(node),
    peerId: cut(peer),
    clusterId: cut(cluster),
    refusalMessage: cut(refusal?.message, MAX_REFUSAL_BYTES),
    refusalName: refusal?.reason ?? null,
    refusalNodeId: cut(refusal?.facts?.node),
    groups: groups !== undefined && groups.length <= MAX_GROUPS_BYTES ? groups : null,
  };
}

/** Decodes a reason. One with a malformed name counts as absent. @throws {ProtocolError} if a fact is too long. */
export function reasonFromProto(m: proto.Reason.$Properties | null | undefined): Grounds | undefined {
  if (!m) return undefined;
  const { name, nodeId, peerId, clusterId, refusalMessage, refusalName, refusalNodeId, groups } = scalars(m);
  if (!CODE.test(name)) return undefined;
  const refusal: Failure = {
    message: bounded('the refusal in a reason', refusalMessage, MAX_REFUSAL_BYTES),
    ...(CODE.test(refusalName) && { reason: refusalName, facts: presentIds({ node: refusalNodeId }) }),
  };
  const ids = {
    ...presentIds({ node: nodeId, peer: peerId, cluster: clusterId }),
    ...(groups !== '' && { groups: bounded('the groups in a reason', groups, MAX_GROUPS_BYTES).split(' ') }),
  };
  return { reason: name, facts: refusalMessage === '' ? ids : { ...ids, refusal } };
}

function presentIds(ids: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(ids).filter(([, id]) => bounded('an id in a reason', id, MAX_ID_BYTES) !== ''),
  );
}
