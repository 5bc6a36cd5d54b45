/** The name of the compared format. Change it whenever the output of `canonicalState` changes. */
export const CANONICAL_FORMAT = 'class-1';

/** The state cannot be read in slices while commands change it, so only one within these limits is compared. */
const MAX_VALUES = 100_000;
const MAX_CHARACTERS = 8_000_000;
/** The maximum nesting depth. This limit also stops the recursion on a cycle. */
const MAX_DEPTH = 200;

/**
 * A state as bytes that are equal on all correct replicas. They leave out what a snapshot in JSON does not keep: the
 * order of keys, keys whose value is undefined, the sign of zero, and whether equal objects are one. All states over
 * the limits give the same bytes.
 */
export function canonicalState(state: unknown): Uint8Array {
  const writer = new CanonicalWriter();
  if (writer.write(state, 0)) return new TextEncoder().encode(writer.text);
  // Detecting an oversized state may block the node. Nodes digest large states less often, so return a large constant.
  return new Uint8Array(MAX_CHARACTERS);
}

/** Writes a state as canonical text. Each method returns false once the state is over a limit. */
class CanonicalWriter {
  text = '';
  #values = 0;

  write(value: unknown, depth: number): boolean {
    if (++this.#values > MAX_VALUES || depth > MAX_DEPTH) return false;
    if (typeof value === 'string') return value.length <= MAX_CHARACTERS && this.#add(JSON.stringify(value));
    if (typeof value === 'number' || typeof value === 'boolean' || typeof value === 'bigint')
      return this.#add(`${typeof value} ${value}`);
    if (typeof value !== 'object') return this.#add(typeof value);
    return value === null ? this.#add('null') : this.#object(value, depth + 1);
  }

  #object(value: object, depth: number): boolean {
    if (Array.isArray(value)) return this.#list('[', value, depth);
    if (value instanceof Map) return this.#list('Map[', value, depth);
    if (value instanceof Set) return this.#list('Set[', value, depth);
    if (value instanceof Date) return this.#add(`Date ${value.getTime()}`);
    if (value instanceof ArrayBuffer) return this.#bytes(Buffer.from(value));
    if (ArrayBuffer.isView(value)) return this.#bytes(Buffer.from(value.buffer, value.byteOffset, value.byteLength));
    const parts = value as Readonly<Record<string, unknown>>;
    const keys = Object.keys(parts).filter((key) => parts[key] !== undefined);
    if (keys.length > MAX_VALUES) return false;
    const entry = (key: string): boolean => this.#add(JSON.stringify(key)) && this.write(parts[key], depth);
    return this.#add('{') && keys.sort().every(entry) && this.#add('}');
  }

  #list(opening: string, items: Iterable<unknown>, depth: number): boolean {
    this.#add(opening);
    for (const item of items) if (!this.write(item, depth)) return false;
    return this.#add(']');
  }

  #bytes(bytes: Buffer): boolean {
    return bytes.length <= MAX_CHARACTERS && this.#add(`bytes ${bytes.toString('base64')}`);
  }

  #add(text: string): boolean {
    this.text += `${text},`;
    return this.text.length <= MAX_CHARACTERS;
  }
}
