// Most schemas drop unknown fields without an error, and a newer caller would take that for a success. Two builds
// compare what their schemas drop of one input. Clients load this file too.
import type { Schemas } from '../declaration.js';
import { checkInput } from '../schema.js';
import { isPlainObject } from '../state/check-value.js';
import { decode } from '../state/codec.js';

const UNREAD = ' (unread)';

/** The path in an item of `droppedBySchema`. */
export function fieldOf(dropped: string): string {
  return dropped.endsWith(UNREAD) ? dropped.slice(0, -UNREAD.length) : dropped;
}

/**
 * The paths at which the output of a schema lacks a part of its input, such as `items.*.note`. A transform may only
 * have moved that part.
 */
export function missingPaths(input: unknown, output: unknown): string[] {
  let missing: Set<string> | undefined;
  // An input may have cycles, and may be deep.
  const pairs = new Map<object, readonly [output: unknown, prefix: string]>();
  const add = (before: unknown, after: unknown, prefix: string, name: string): void => {
    if (typeof before === 'object' && before !== null && before !== after && !pairs.has(before))
      pairs.set(before, [after, name === '' ? prefix : `${prefix}${name}.`]);
  };
  add(input, output, '', '');
  for (const [before, [after, prefix]] of pairs) {
    if (isPlainObject(before))
      for (const name of Object.keys(before)) {
        if (isPlainObject(after) && Object.hasOwn(after, name)) add(before[name], after[name], prefix, name);
        else if (before[name] !== undefined) (missing ??= new Set()).add(prefix + name);
      }
    else {
      const items = itemsOf(after);
      for (const [position, item] of itemsOf(before).entries()) add(item, items[position], prefix, '*');
    }
  }
  return missing === undefined ? [] : [...missing];
}

/** The paths of the fields that `validate` neither reads nor returns. It replaces the fields of `input` by getters. */
function unreadPaths(input: unknown, validate: () => unknown): string[] {
  const unread = new Set<{ readonly path: string }>();
  for (const [object, prefix] of objectsIn(input))
    for (const [name, value] of isPlainObject(object) ? Object.entries(object) : []) {
      const field = { path: prefix + name, value };
      if (value !== undefined) unread.add(field);
      const get = (): unknown => {
        unread.delete(field);
        return field.value;
      };
      Object.defineProperty(object, name, { get, set: (other: unknown) => (field.value = other) });
    }
  // This reads the objects that the schema has returned unchecked.
  objectsIn(validate());
  return [...new Set(Array.from(unread, ({ path }) => path + UNREAD))];
}

/** Each object of a value, with the prefix of the paths of its fields. */
function objectsIn(root: unknown): Map<unknown, string> {
  const objects = new Map([[root, '']]);
  for (const [object, prefix] of objects) {
    const parts = isPlainObject(object) ? Object.entries(object) : itemsOf(object).map((item) => ['*', item] as const);
    for (const [name, part] of parts)
      if (typeof part === 'object' && !objects.has(part)) objects.set(part, `${prefix}${name}.`);
  }
  return objects;
}

/** What a schema drops of an encoded input. That is nothing for an invalid one: the node that runs it refuses it. */
export function droppedBySchema(schemas: Schemas, name: string, text: string): string[] {
  let missing: string[] = [];
  try {
    const input = decode(text);
    if (typeof input === 'object') missing = missingPaths(input, checkInput(schemas, name, input));
    if (missing.length === 0) return missing;
    // A field that one build moves and the other drops is missing in both.
    const copy = decode(text);
    return [...missing, ...unreadPaths(copy, () => checkInput(schemas, name, copy))];
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return missing;
  }
}

function itemsOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return Object.values(value);
  return value instanceof Map || value instanceof Set ? [...(value as Set<unknown>).values()] : [];
}
