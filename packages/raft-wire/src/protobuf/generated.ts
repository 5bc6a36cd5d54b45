/** The messages of package lol.v1, as `npm run codegen` makes them from proto/. */
export {
  PeerMessage as ProtoPeerMessage,
  proto,
  Seat as ProtoSeat,
  SnapshotReplyStatus as ProtoSnapshotReplyStatus,
  // eslint-disable-next-line lol/layering -- generated code is not compiled, so dist/ refers to it in src/.
} from '#generated/wire.js';
