import { InvalidArgumentError } from '@lolraft/raft-core';
import { bytesFromJson } from '../json-bytes.js';

const utf8 = new TextDecoder('utf-8', { fatal: true });
/** Decoders substitute this character for invalid UTF-8. */
const REPLACEMENT = '\ufffd';
const FLAGS: ReadonlyMap<unknown, boolean> = new Map([
  ['', true],
  ['true', true],
  ['false', false],
]);

/**
 * Reads and validates the fields of a JSON object or a query string. Each field is consumed once. An unknown, missing
 * or mistyped field causes an error that names it. A null field counts as absent.
 */
export class Fields {
  readonly #fields: Map<string, unknown>;
  readonly #isText: boolean;
  /** The prefix of field names in error messages. */
  readonly #prefix: string;

  private constructor(fields: Map<string, unknown>, isText: boolean, path: string) {
    this.#fields = fields;
    this.#isText = isText;
    this.#prefix = path;
  }

  /**
   * @param what Names the value in the error message.
   * @param path The value's path in the input, such as `then[2]`. Empty for the root.
   * @throws {InvalidArgumentError} if the value is not an object.
   */
  static of(value: unknown, what: string, path = ''): Fields {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new InvalidArgumentError(`${what} is not a JSON object`);
    return new Fields(new Map(Object.entries(value)), false, path === '' ? '' : `${path}.`);
  }

  /** @throws {InvalidArgumentError} if the body is not a JSON object. An empty body has no fields. */
  static ofBody(body: Uint8Array): Fields {
    if (body.length === 0) return new Fields(new Map(), false, '');
    let value: unknown;
    try {
      value = JSON.parse(utf8.decode(body));
    } catch {
      throw new InvalidArgumentError('the body is not JSON');
    }
    return Fields.of(value, 'the body');
  }

  /** @throws {InvalidArgumentError} if a parameter is repeated. */
  static ofQuery(query: URLSearchParams): Fields {
    const fields = new Map<string, unknown>();
    for (const [name, value] of query) {
      if (fields.has(name)) throw new InvalidArgumentError(`${name} appears twice`);
      fields.set(name, value);
    }
    return new Fields(fields, true, '');
  }

  #take(name: string): unknown {
    const value = this.#fields.get(name);
    this.#fields.delete(name);
    return value ?? undefined;
  }

  #invalid(name: string, what: string): InvalidArgumentError {
    return new InvalidArgumentError(`${this.#prefix}${name} ${what}`);
  }

  /** Whether all fields have been consumed. */
  get isEmpty(): boolean {
    return this.#fields.size === 0;
  }

  /** Whether the field is present and not yet consumed. */
  has(name: string): boolean {
    return (this.#fields.get(name) ?? undefined) !== undefined;
  }

  /** An integer from 0 to 2^53 - 1. */
  number(name: string): number | undefined {
    const input = this.#take(name);
    if (input === undefined) return undefined;
    const value = this.#isText && typeof input === 'string' && /^\d{1,16}$/.test(input) ? Number(input) : input;
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value;
    throw this.#invalid(name, 'must be an integer from 0 to 2^53 - 1');
  }

  /** An unsigned 32-bit integer. */
  small(name: string): number | undefined {
    const value = this.number(name);
    if (value !== undefined && value > 0xffff_ffff) throw this.#invalid(name, 'is too large');
    return value;
  }

  text(name: string): string | undefined {
    const value = this.#take(name);
    if (value === undefined || typeof value === 'string') return value;
    throw this.#invalid(name, 'must be a string');
  }

  /** `true` or `false`; in a query string its name alone is enough for `true`. */
  flag(name: string): boolean | undefined {
    const input = this.#take(name);
    const value = this.#isText ? FLAGS.get(input) : input;
    if (input === undefined || typeof value === 'boolean') return value as boolean | undefined;
    throw this.#invalid(name, 'must be true or false');
  }

  /** The UTF-8 bytes of a string or, in JSON, the bytes of `{"base64": "..."}`. */
  bytes(name: string): Uint8Array | undefined {
    const input = this.#take(name);
    if (input === undefined) return undefined;
    if (this.#isText && typeof input === 'string' && input.includes(REPLACEMENT))
      throw this.#invalid(name, 'is not UTF-8, which a URL requires');
    const bytes = bytesFromJson(input);
    if (bytes === undefined) throw this.#invalid(name, 'must be a string, or {"base64": "..."}');
    return bytes;
  }

  oneOf<T extends string>(name: string, values: readonly T[]): T | undefined {
    const input = this.text(name);
    const value = values.find((item) => item === input);
    if (input !== undefined && value === undefined) throw this.#invalid(name, `must be one of ${values.join(', ')}`);
    return value;
  }

  /** An integer as for `number`, or one of `words`. */
  numberOr<T extends string>(name: string, words: readonly T[]): number | T | undefined {
    const value = this.#fields.get(name);
    const word = words.find((item) => item === value);
    if (word === undefined && (this.#isText || typeof value !== 'string')) return this.number(name);
    return this.oneOf(name, words);
  }

  /** The objects of a list, each with its fields. */
  list(name: string): Fields[] | undefined {
    const value = this.#take(name);
    if (value === undefined) return undefined;
    if (!Array.isArray(value)) throw this.#invalid(name, 'must be a list');
    return value.map((item: unknown, i) => {
      const path = `${this.#prefix}${name}[${i}]`;
      return Fields.of(item, path, path);
    });
  }

  /** The fields of an object within this one. */
  object(name: string): Fields | undefined {
    const value = this.#take(name);
    return value === undefined ? undefined : Fields.of(value, `${this.#prefix}${name}`, `${this.#prefix}${name}`);
  }

  required<T>(name: string, value: T | undefined): T {
    if (value === undefined) throw this.#invalid(name, 'is missing');
    return value;
  }

  /** @throws {InvalidArgumentError} if a field has not been consumed. */
  end(): void {
    const [name] = this.#fields.keys();
    if (name !== undefined)
      throw new InvalidArgumentError(`${JSON.stringify(`${this.#prefix}${name}`)} is not a field here`);
  }
}
