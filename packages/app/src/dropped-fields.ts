// Most schemas drop unknown fields without an error, and a newer caller would take that for a success. Two builds
// compare what their schemas drop of one input. Clients load this file too.
import type { Schemas } from './declaration.js';
import { checkEncoded } from './schema.js';
import { isPlainObject } from './state/check-value.js';
import { decode } from './state/codec.js';

const UNREAD = ' (unread)';

/** The path in an item of `droppedBySchema`. */
export function fieldOf(dropped: string): string {
  return dropped.endsWith(UNREAD) ? dropped.slice(0, -UNREAD.length) : dropped;
}

/**
 * The paths at which the output of a schema lacks a part of its input, such as `items.0.note`. A transform may only
 * have moved that part.
 */
export function missingPaths(input: unknown, output: unknown): string[] {
  const missing: string[] = [];
  // An input may be deep, may have cycles, and may have one object at places with different schemas.
  const seen = new Map<unknown, Set<unknown>>();
  const pairs: (readonly [before: unknown, after: unknown, prefix: string])[] = [[input, output, '']];
  for (const [before, after, prefix] of pairs) {
    const others = seen.get(before) ?? new Set();
    if (before === after || others.has(after)) continue;
    seen.set(before, others.add(after));
    const [parts, kept] = [partsOf(before), partsOf(after)];
    for (const name of Object.keys(parts)) {
      const part = parts[name];
      if (part !== undefined && isPlainObject(before) && !Object.hasOwn(kept, name)) missing.push(prefix + name);
      else if (typeof part === 'object') pairs.push([part, kept[name], `${prefix}${name}.`]);
    }
  }
  return missing;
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
  return Array.from(unread, ({ path }) => path + UNREAD);
}

/** Each object of a value, with the prefix of the paths of its fields. */
function objectsIn(root: unknown): Map<unknown, string> {
  const objects = new Map([[root, '']]);
  for (const [object, prefix] of objects) {
    for (const [name, part] of Object.entries(partsOf(object)))
      if (typeof part === 'object' && !objects.has(part)) objects.set(part, `${prefix}${name}.`);
  }
  return objects;
}

/** What a schema drops of an encoded input. That is nothing for an invalid one: the node that runs it refuses it. */
export function droppedBySchema(schemas: Schemas, name: string, text: string): string[] {
  let missing: string[] = [];
  try {
    const input = decode(text);
    if (typeof input === 'object') missing = missingPaths(input, checkEncoded(schemas, name, text, input));
    if (missing.length === 0) return missing;
    // A field that one build moves and the other drops is missing in both.
    const copy = decode(text);
    return [...missing, ...unreadPaths(copy, () => checkEncoded(schemas, name, text, copy))];
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return missing;
  }
}

/** The fields of an object by name, or the items of a collection by position. */
function partsOf(value: unknown): Readonly<Record<string, unknown>> {
  const parts: unknown = value instanceof Map || value instanceof Set ? [...(value as Set<unknown>).values()] : value;
  return isPlainObject(parts) || Array.isArray(parts) ? (parts as Record<string, unknown>) : {};
}
