// Clients load this file too.
import type { Schemas } from '../declaration.js';
import { checkInput } from '../schema.js';
import { isPlainObject } from '../state/check-value.js';
import { decode } from '../state/codec.js';

/**
 * The paths of the fields that an input has and the output of its schema lacks, such as `items.*.note`. Most schemas
 * drop unknown fields without an error, and a newer caller would take that for a success.
 */
export function droppedFields(input: unknown, output: unknown): string[] {
  let dropped: Set<string> | undefined;
  // An input may have cycles, and may be deep.
  const pairs = new Map<object, readonly [output: unknown, prefix: string]>();
  const add = (before: unknown, after: unknown, prefix: string, name: string): void => {
    if (typeof before === 'object' && before !== null && before !== after && !pairs.has(before))
      pairs.set(before, [after, name === '' ? prefix : `${prefix}${name}.`]);
  };
  add(input, output, '', '');
  for (const [before, [after, prefix]] of pairs) {
    if (isPlainObject(before) && isPlainObject(after))
      for (const name of Object.keys(before)) {
        if (Object.hasOwn(after, name)) add(before[name], after[name], prefix, name);
        else if (before[name] !== undefined) (dropped ??= new Set()).add(prefix + name);
      }
    else {
      const items = itemsOf(after);
      for (const [position, item] of itemsOf(before).entries()) add(item, items[position], prefix, '*');
    }
  }
  return dropped === undefined ? [] : [...dropped];
}

/** The `droppedFields` of an encoded input. An invalid one has none: the node that runs the function refuses it. */
export function droppedBySchema(schemas: Schemas, name: string, text: string): string[] {
  try {
    const input = decode(text);
    return typeof input === 'object' ? droppedFields(input, checkInput(schemas, name, input)) : [];
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return [];
  }
}

function itemsOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return Object.values(value);
  return value instanceof Map || value instanceof Set ? [...(value as Set<unknown>).values()] : [];
}
