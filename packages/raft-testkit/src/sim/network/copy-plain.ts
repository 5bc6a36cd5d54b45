import { copyBytes } from '@lolraft/raft-core/internal';
/** Deep-copies plain data: objects, arrays, byte arrays and primitives. */
export function copyPlain<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  return copyObject(value) as T;
}

function copyObject(value: object): object {
  if (value instanceof Uint8Array) return copyBytes(value);
  if (Array.isArray(value)) return value.map((each: unknown) => copyPlain(each));
  const prototype: unknown = Object.getPrototypeOf(value);
  // A class instance cannot be copied field by field.
  if (prototype !== Object.prototype && prototype !== null)
    throw new TypeError(`not plain data: a ${value.constructor.name}`);
  const copy = { ...value } as Record<string, unknown>;
  for (const key in copy) copy[key] = copyPlain(copy[key]);
  return copy;
}
