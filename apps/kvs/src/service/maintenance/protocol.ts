/** The service behind `kvs defrag`. Its stream `Defragment` sends one `DefragmentReport` for each group, as JSON. */
export const MAINTENANCE_SERVICE = 'lol.kvs.v1.Maintenance';

export interface DefragmentResult {
  /** The size of the group's segments. */
  readonly bytesBefore: number;
  readonly bytesAfter: number;
  /** Why unused space remains. */
  readonly warnings: readonly string[];
}

export type DefragmentReport = { readonly group: string } & (DefragmentResult | { readonly error: string });
