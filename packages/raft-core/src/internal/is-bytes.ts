/** Whether `value` is a `Uint8Array`, also one of another realm, such as a test runner's. */
export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || (ArrayBuffer.isView(value) && typeName(value) === 'Uint8Array');
}

/** The built-in type of a value, such as `String` or `ArrayBuffer`. */
export function typeName(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}
