import type { Seat } from '@lolraft/raft-core';
import { type proto, ProtoSeat } from '../protobuf/generated.js';
import { Names } from '../protobuf/names.js';

const SEATS = new Names<Seat, proto.Seat>({
  none: ProtoSeat.SEAT_NONE,
  offered: ProtoSeat.SEAT_OFFERED,
  taken: ProtoSeat.SEAT_TAKEN,
});

/** Maps undefined to null, which is not sent. */
export function seatToProto(seat: Seat | undefined): proto.Seat | null {
  return seat === undefined ? null : SEATS.valueOf(seat);
}

/** The decoded field to spread into a message. Empty if the value is absent or unknown. */
export function seatField<Name extends 'seat' | 'standing'>(
  name: Name,
  value: proto.Seat | null | undefined,
): { readonly [Key in Name]?: Seat } {
  const seat = SEATS.nameOf(value ?? ProtoSeat.SEAT_UNSPECIFIED);
  return (seat === undefined ? {} : { [name]: seat }) as { readonly [Key in Name]?: Seat };
}
