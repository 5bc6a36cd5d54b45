import { invalidValue } from '../errors.js';
import { MAX_VALUE_LENGTH, type Owners, ValueCheck } from './check-value.js';
import { decode, encode, isJson } from './codec.js';
import { copyString } from './copy-string.js';
import { hashEncoded, hashText } from './digest.js';

export type FieldValues = Record<string, unknown>;

/** The text of joined fields, or the names and parts of split ones. */
export type EncodedFields = string | { readonly names: readonly string[]; readonly parts: readonly string[] };

/** @limit Characters of all fields outside of tables, which a snapshot writes in one step. */
export const MAX_FIELDS_LENGTH = 4 * MAX_VALUE_LENGTH;

const stateName = (): string => 'state';
const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null;

function copyPrimitives(values: FieldValues): FieldValues {
  const copy = { ...values };
  for (const name in copy) if (typeof copy[name] === 'string') copy[name] = copyString(copy[name]);
  return copy;
}

/** Fields that are encoded together, as one object. It never changes. */
export class Part {
  readonly text: string;
  readonly names: readonly string[];
  readonly digest: number;
  /** The values, if none is an object. Reading them then needs no decoding. */
  readonly #primitives: FieldValues | undefined;
  #keyOrder: number | undefined;

  constructor(text: string, values = decode(text) as FieldValues) {
    this.text = text;
    this.names = Object.keys(values);
    this.digest = hashEncoded(text, 0, values);
    this.#primitives = this.names.some((name) => isObject(values[name])) ? undefined : copyPrimitives(values);
  }

  get keyOrder(): number {
    return (this.#keyOrder ??= hashText(this.text));
  }

  /** A new copy of the values. */
  decode(): FieldValues {
    return this.#primitives === undefined ? (decode(this.text) as FieldValues) : { ...this.#primitives };
  }

  /** The fields that may differ from those of a part with the same names. Only JSON shows that for objects. */
  changedSince(before: Part): readonly string[] {
    if (before === this) return [];
    const [old, values] = [before.decode(), this.decode()];
    const comparable = isJson(before.text) && isJson(this.text) ? JSON.stringify : (value: unknown): unknown => value;
    return this.names.filter((name) => !Object.is(comparable(old[name]), comparable(values[name])));
  }

  /** Whether a result of `decode` may have been changed. */
  mayDifferFrom(values: FieldValues): boolean {
    const primitives = this.#primitives;
    return primitives === undefined || this.names.some((name) => !Object.is(primitives[name], values[name]));
  }
}

/**
 * The fields of a state that are no tables. It never changes.
 *
 * They begin *joined*: one part has all of them, and `null` for each table. 0.1.0 knows only that form. Once they
 * are *split*, each has its own part, unless it shares an object with another. The two forms have different digests.
 */
export class Fields {
  /** All properties of the state in their order, also the tables. */
  readonly names: readonly string[];
  readonly parts: readonly Part[];
  readonly isSplit: boolean;
  readonly digest: number = 0;
  /** The length of all parts, in characters. */
  readonly length: number = 0;

  constructor(names: readonly string[], parts: readonly Part[], isSplit: boolean) {
    this.names = names;
    this.parts = parts;
    this.isSplit = isSplit;
    for (const { digest, text } of parts) {
      this.digest = (this.digest + digest) | 0;
      this.length += text.length;
    }
  }

  static from(encoded: EncodedFields): Fields {
    if (typeof encoded !== 'string')
      return new Fields(
        encoded.names,
        encoded.parts.map((text) => new Part(text)),
        true,
      );
    const part = new Part(encoded);
    return new Fields(part.names, [part], false);
  }

  get encoded(): EncodedFields {
    const parts = this.parts.map(({ text }) => text);
    return this.isSplit ? { names: this.names, parts } : (parts[0] as string);
  }

  /** A digest in which the order of keys counts. */
  get keyOrder(): number {
    return this.parts.reduce(
      (sum, { keyOrder }) => (sum + keyOrder) | 0,
      this.isSplit ? hashText(this.names.join()) : 0,
    );
  }

  /** A new copy of all values. */
  decode(): FieldValues {
    return Object.fromEntries(this.parts.flatMap((part) => Object.entries(part.decode())));
  }

  /**
   * These fields with `values` in place of the parts `replaced`.
   * @throws {AppError} `INVALID_VALUE`
   */
  with(replaced: readonly Part[], values: FieldValues, owners: Owners, names = this.names): Fields {
    const old = new Map<string | undefined, Part>();
    for (const part of replaced) old.set(part.names[0], part);
    const parts = this.parts.filter((part) => !old.has(part.names[0]));
    for (const group of this.isSplit ? groupsOf(values) : [values]) {
      const text = encode(group, stateName, owners);
      const same = old.get(Object.keys(group)[0]);
      parts.push(same?.text === text ? same : new Part(text, group));
    }
    const fields = new Fields(names, parts, this.isSplit);
    if (fields.length > MAX_FIELDS_LENGTH)
      throw invalidValue(`state takes ${fields.length} bytes, and the limit is 16 MiB: split it into rows of a Table`);
    return fields;
  }

  /** The fields that may differ from those of `before`. Undefined if the names or their order differ. */
  changedSince(before: Fields): readonly string[] | undefined {
    if (before === this) return [];
    const { names, parts } = before;
    if (names !== this.names && JSON.stringify(names) !== JSON.stringify(this.names)) return undefined;
    if (!this.isSplit && !before.isSplit) return (this.parts[0] as Part).changedSince(parts[0] as Part);
    const kept = new Set(this.parts);
    return parts.flatMap((part) => (kept.has(part) ? [] : part.names));
  }
}

/** One group for each field. Fields that share an object get one together, so that they still share it later. */
function groupsOf(values: FieldValues): FieldValues[] {
  const names = Object.keys(values);
  if (names.length === 1) return [values];
  const groups = new Map(names.map((name) => [name, { [name]: values[name] }]));
  const withObjects = names.filter((name) => isObject(values[name]));
  const holders = new Map<object, string>();
  for (const name of withObjects.length > 1 ? withObjects : []) {
    const objects: Owners = new Map();
    new ValueCheck(stateName, objects).visit({ [name]: values[name] });
    for (const object of objects.keys()) {
      const [earlier, own] = [groups.get(holders.get(object) ?? name), groups.get(name)] as [FieldValues, FieldValues];
      holders.set(object, name);
      if (earlier !== own) for (const each of Object.keys(Object.assign(earlier, own))) groups.set(each, earlier);
    }
  }
  return [...new Set(groups.values())];
}
