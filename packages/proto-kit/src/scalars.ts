type Scalar = number | bigint | string | boolean | Uint8Array;

/**
 * The scalar fields of a decoded message, typed as always present. Decoded instances have defaults, but the generated
 * types also allow plain objects. Not for fields marked `optional` in the .proto.
 */
export type Scalars<T> = {
  readonly [K in keyof T as NonNullable<T[K]> extends Scalar ? K : never]-?: NonNullable<T[K]>;
};

export function scalars<T extends object>(message: T): Scalars<T> {
  return message as unknown as Scalars<T>;
}
