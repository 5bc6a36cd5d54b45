import { MAX_ADDRESS, ProtocolError } from '@lolraft/raft-core/client/internal';

/** Omits an address that is too long for a configuration. */
export function addressToProto(address: string | undefined): string | null {
  return address === undefined || address.length > MAX_ADDRESS ? null : address;
}

/** Undefined if the sender omitted the address, as older builds do. @throws {ProtocolError} */
export function addressFromProto(address: string): string | undefined {
  if (address.length > MAX_ADDRESS) throw new ProtocolError(`an address has ${address.length} characters`);
  return address === '' ? undefined : address;
}
