import type { Seat } from '@lolraft/raft-core';
import { proto } from '../protobuf/generated.js';
import { Names } from '../protobuf/names.js';

const SEATS = new Names<Seat, proto.Seat>({
  none: proto.Seat.SEAT_NONE,
  offered: proto.Seat.SEAT_OFFERED,
  taken: proto.Seat.SEAT_TAKEN,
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
  const seat = SEATS.nameOf(value ?? proto.Seat.SEAT_UNSPECIFIED);
  return (seat === undefined ? {} : { [name]: seat }) as { readonly [Key in Name]?: Seat };
}
