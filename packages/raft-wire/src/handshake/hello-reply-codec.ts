import { WireReader, WireWriter } from '@lolraft/proto-kit';
import { asReader, scalars } from '@lolraft/proto-kit/internal';
import { nodeId, ProtocolError } from '@lolraft/raft-core/client/internal';
import { checkInteger } from '../arguments.js';
import { reasonFromProto, reasonToProto } from '../error/reason-codec.js';
import { bounded, inRange, MAX_INT32 } from '../protobuf/check.js';
import { decoding } from '../protobuf/decoding.js';
import { proto } from '../protobuf/generated.js';
import { Names } from '../protobuf/names.js';
import { cutText } from '../protobuf/text.js';
import { addressFromProto, addressToProto } from './address.js';
import { type HelloReply, type RefusalReason } from './hello.js';
import { identityFromProto, identityToProto } from './identity.js';

const MAX_MESSAGE_BYTES = 1024;

const REASONS = new Names<RefusalReason, proto.RefusalReason>({
  unspecified: proto.RefusalReason.REFUSAL_REASON_UNSPECIFIED,
  protocol_version: proto.RefusalReason.REFUSAL_REASON_PROTOCOL_VERSION,
  cluster_version: proto.RefusalReason.REFUSAL_REASON_CLUSTER_VERSION,
  wrong_cluster: proto.RefusalReason.REFUSAL_REASON_WRONG_CLUSTER,
  wrong_node: proto.RefusalReason.REFUSAL_REASON_WRONG_NODE,
  same_node: proto.RefusalReason.REFUSAL_REASON_SAME_NODE,
  store_refused: proto.RefusalReason.REFUSAL_REASON_STORE_REFUSED,
  unauthenticated: proto.RefusalReason.REFUSAL_REASON_UNAUTHENTICATED,
  duplicate: proto.RefusalReason.REFUSAL_REASON_DUPLICATE,
  overloaded: proto.RefusalReason.REFUSAL_REASON_OVERLOADED,
  closing: proto.RefusalReason.REFUSAL_REASON_CLOSING,
});

/** @throws {InvalidArgumentError} on a number out of its range. */
export function encodeHelloReply(reply: HelloReply): Uint8Array {
  const writer = new WireWriter(256);
  proto.HelloReply.encode(toProto(reply), writer);
  return writer.take();
}

function toProto(reply: HelloReply): proto.HelloReply.$Properties {
  switch (reply.type) {
    case 'peer':
      return {
        peer: {
          protocol: checkInteger('protocol', reply.protocol, 1, MAX_INT32),
          identity: identityToProto(reply.identity),
          address: addressToProto(reply.address),
        },
      };
    case 'client':
      return {
        client: {
          protocol: checkInteger('protocol', reply.protocol, 1, MAX_INT32),
          ...(reply.duplex === true ? { duplex: true } : undefined),
        },
      };
    case 'refused':
      return {
        refused: {
          reason: REASONS.valueOf(reply.reason),
          message: cutText(reply.message, MAX_MESSAGE_BYTES),
          nodeId: reply.node ?? null,
          grounds: reasonToProto(reply.grounds ?? {}),
        },
      };
  }
}

/**
 * Decodes a reply without retaining `bytes`. The caller must check that the protocol version is one that it offered.
 * @throws {ProtocolError} if the reply is malformed, or has an invalid id, range or length.
 */
export function decodeHelloReply(bytes: Uint8Array): HelloReply {
  return decoding('a reply to a hello', () => {
    const m = proto.HelloReply.decode(asReader(new WireReader(bytes)));
    if (m.peer) {
      const fields = scalars(m.peer);
      const protocol = inRange('the protocol version', fields.protocol, 1, MAX_INT32);
      const address = addressFromProto(fields.address);
      const identity = identityFromProto(m.peer.identity);
      return { type: 'peer', protocol, identity, ...(address === undefined ? undefined : { address }) };
    }
    if (m.client) {
      const { protocol, duplex } = scalars(m.client);
      return {
        type: 'client',
        protocol: inRange('the protocol version', protocol, 1, MAX_INT32),
        ...(duplex ? { duplex } : undefined),
      };
    }
    if (m.refused) {
      const { reason, message, nodeId: node } = scalars(m.refused);
      bounded('the message', message, MAX_MESSAGE_BYTES);
      const grounds = reasonFromProto(m.refused.grounds);
      return {
        type: 'refused',
        reason: REASONS.nameOf(reason) ?? 'unspecified',
        message,
        ...(node === '' ? undefined : { node: nodeId(node) }),
        ...(grounds && { grounds }),
      };
    }
    throw new ProtocolError('it neither accepts nor refuses');
  });
}
