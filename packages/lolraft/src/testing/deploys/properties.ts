import { types } from 'node:util';
import { type Key, Table } from '@lolraft/app';
import { isPlainObject } from '@lolraft/app/internal';

/** A plain object within a value. */
export interface Located {
  readonly object: Record<string, unknown>;
  /** The same for all rows of a table, such as `state.orders[*].address`. */
  readonly path: string;
  /** Identifies the object before and after a migration. */
  readonly id: string;
}

export function* objectsIn(value: unknown, path = 'state', id = '', seen = new Set<object>()): Generator<Located> {
  if (typeof value !== 'object' || value === null || seen.has(value)) return;
  seen.add(value);
  if (isPlainObject(value)) {
    yield { object: value, path, id };
    for (const [name, item] of Object.entries(value)) yield* objectsIn(item, `${path}.${name}`, `${id}.${name}`, seen);
  } else for (const [key, item] of itemsOf(value)) yield* objectsIn(item, `${path}[*]`, `${id}[${String(key)}]`, seen);
}

function itemsOf(value: object): Iterable<readonly [unknown, unknown]> {
  if (value instanceof Table) return value as Table<Key>;
  if (types.isMap(value)) return value;
  const items = Array.isArray(value) || types.isSet(value) ? [...(value as Iterable<unknown>)] : [];
  // In a list of another length, a position may have another item.
  return items.map((item, position) => [`${position} of ${items.length}`, item]);
}

/** Notices the use of properties that objects have lost. Unlike a proxy, it works with `structuredClone`. */
export class Traps {
  readonly #names = new Map<object, Map<string, string>>();
  readonly #onRead: (label: string) => void;

  constructor(onRead: (label: string) => void) {
    this.#onRead = onRead;
  }

  /** The trap is not enumerable, so a copy of the entire object is no use of it. */
  add(object: object, name: string, label: string): void {
    const names = this.#names.get(object) ?? new Map<string, string>();
    this.#names.set(object, names.set(name, label));
    Object.defineProperty(object, name, {
      configurable: true,
      enumerable: false,
      get: () => {
        this.#onRead(label);
        return undefined;
      },
      set(value: unknown) {
        names.delete(name);
        Object.defineProperty(object, name, { value, enumerable: true, writable: true });
      },
    });
  }

  /** The labels of the properties that the objects in a result lack. */
  labelsIn(result: unknown): string[] {
    return [...objectsIn(result)].flatMap(({ object }) => [...(this.#names.get(object)?.values() ?? [])]);
  }
}
