import type { ByteReader } from '@lolraft/app/parts';
import type { ByteWriter } from './byte-writer.js';

/** How values of a type are written and read. */
export interface Shape<T> {
  write(writer: ByteWriter, value: T): void;
  read(reader: ByteReader): T;
}

/** An integer from 0 to 2^53 - 1, optionally of a branded type. */
export function number<T extends number = number>(): Shape<T> {
  return { write: (writer, value) => writer.varint(value), read: (reader) => reader.varint() as T };
}

export const flag: Shape<boolean> = {
  write: (writer, value) => writer.byte(value ? 1 : 0),
  read: (reader) => {
    const value = reader.byte();
    return value <= 1 ? value === 1 : reader.fail('a flag is neither 0 nor 1');
  },
};

export const text: Shape<string> = {
  write: (writer, value) => writer.text(value),
  read: (reader) => reader.text(),
};

export const bytes: Shape<Uint8Array> = {
  write: (writer, value) => writer.bytes(value),
  read: (reader) => reader.bytes(),
};

/** 32 hexadecimal digits, encoded as 16 bytes. */
export function hex128<T extends string>(): Shape<T> {
  return { write: (writer, value) => writer.hex(value), read: (reader) => reader.hex(32) as T };
}

/** One of `names`, encoded as its index. */
export function oneOf<T extends string>(names: readonly T[]): Shape<T> {
  return {
    write: (writer, value) => writer.byte(names.indexOf(value)),
    read: (reader) => names[reader.byte()] ?? reader.fail('a name is not known'),
  };
}

export function optional<T extends object | string>(shape: Shape<T>): Shape<T | undefined> {
  return {
    write: (writer, value) => {
      flag.write(writer, value !== undefined);
      if (value !== undefined) shape.write(writer, value);
    },
    read: (reader) => (flag.read(reader) ? shape.read(reader) : undefined),
  };
}

/** A list. Decoding fails if it has more than `maxLength` items. */
export function list<T>(shape: Shape<T>, maxLength: number): Shape<readonly T[]> {
  return {
    write: (writer, values) => {
      writer.varint(values.length);
      for (const value of values) shape.write(writer, value);
    },
    read: (reader) => {
      const length = reader.varint();
      if (length > maxLength) reader.fail('a list is too long');
      return Array.from({ length }, () => shape.read(reader));
    },
  };
}

/** The shapes of the fields of a type, in the order in which they are written. */
export type Fields<T> = { readonly [K in keyof T]-?: Shape<T[K]> };

/** @param constant the fields that each value has, and that are not written. */
export function struct<T extends object>(fields: Fields<T>, constant?: object): Shape<T> {
  const entries = Object.entries(fields) as [keyof T, Shape<T[keyof T]>][];
  return {
    write: (writer, value) => {
      for (const [name, shape] of entries) shape.write(writer, value[name]);
    },
    read: (reader) => {
      const value: Partial<T> = Object.assign({}, constant);
      for (const [name, shape] of entries) value[name] = shape.read(reader);
      return value as T;
    },
  };
}

type Variant<U, D extends keyof U, N> = Omit<Extract<U, Readonly<Record<D, N>>>, D>;

/** Maps each value of the discriminant `D` to the variant's tag byte and its other fields. */
export type Variants<U, D extends keyof U> = {
  readonly [N in U[D] & string]: readonly [tag: number, fields: Fields<Variant<U, D, N>>];
};

/** @param unknown Creates the error for an unknown tag. */
export function union<U extends object, D extends keyof U & string>(
  discriminant: D,
  variants: Variants<U, D>,
  unknown: (tag: number) => Error,
): Shape<U> {
  const byName = new Map<unknown, { tag: number; shape: Shape<object> }>();
  const byTag = new Map<number, Shape<object>>();
  for (const [name, [tag, fields]] of Object.entries<readonly [number, Fields<object>]>(variants)) {
    const shape = struct<object>(fields, { [discriminant]: name });
    byName.set(name, { tag, shape });
    byTag.set(tag, shape);
  }
  return {
    write: (writer, value) => {
      const found = byName.get(value[discriminant]);
      if (found === undefined) throw unknown(-1);
      writer.byte(found.tag);
      found.shape.write(writer, value);
    },
    read: (reader) => {
      const tag = reader.byte();
      const found = byTag.get(tag);
      if (found === undefined) throw unknown(tag);
      return found.read(reader) as U;
    },
  };
}
