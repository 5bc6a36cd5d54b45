type Fields = Record<string, unknown>;

/**
 * The fields of every object and array in a value, to undo what `apply` has changed before it threw. `undo` works in
 * place, because a snapshot that is being written shares these objects.
 */
export class UndoLog {
  readonly #saved = new Map<Fields, readonly (readonly [string, unknown])[]>();

  constructor(value: unknown) {
    const open = [value];
    while (open.length > 0) {
      const next = open.pop();
      if (!hasFields(next) || this.#saved.has(next)) continue;
      const fields = Object.entries(next);
      this.#saved.set(next, fields);
      for (const [, item] of fields) open.push(item);
    }
  }

  undo(): void {
    for (const [object, fields] of this.#saved) {
      if (!differs(object, fields)) continue;
      if (Array.isArray(object)) object.length = 0;
      for (const name of Object.keys(object)) Reflect.deleteProperty(object, name);
      // An assignment would take a field `__proto__` for the prototype.
      for (const [name, value] of fields)
        Reflect.defineProperty(object, name, { value, writable: true, enumerable: true, configurable: true });
    }
  }
}

function hasFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}

function differs(object: Fields, fields: readonly (readonly [string, unknown])[]): boolean {
  const names = Object.keys(object);
  if (names.length !== fields.length) return true;
  return fields.some(([name, value], at) => names[at] !== name || !Object.is(object[name], value));
}
