/** Keys from the root of a value to one of its parts. */
export type Path = readonly (string | number)[];

/** A plain object or an array. */
export type Container = Record<string | number, unknown>;

export function isPlainObject(value: unknown): value is Container {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || prototype === Object.prototype;
}

export function isContainer(value: unknown): value is Container {
  return Array.isArray(value) || isPlainObject(value);
}

export function valueAt(root: unknown, path: Path): unknown {
  let value = root;
  for (const key of path) value = isContainer(value) && Object.hasOwn(value, key) ? value[key] : undefined;
  return value;
}

/** Replaces the part at `path` if it exists, and returns the root, which is `part` if the path is empty. */
export function replaceAt(root: unknown, path: Path, part: unknown): unknown {
  const key = path.at(-1);
  if (key === undefined) return part;
  const parent = valueAt(root, path.slice(0, -1));
  if (isContainer(parent) && Object.hasOwn(parent, key)) parent[key] = part;
  return root;
}

/** Formats a path for a message, such as `state.orders[3].at`. */
export function pathText(root: string, path: Path): string {
  return root + path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key.slice(0, 64)}`)).join('');
}

/** Names a value that JSON does not preserve, such as `a Map`; otherwise undefined. Nested values are not checked. */
export function nonJsonKind(value: unknown, isInArray: boolean): string | undefined {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return undefined;
    case 'number':
      return Number.isFinite(value) ? undefined : String(value);
    case 'undefined':
      return isInArray ? 'undefined in an array' : undefined;
    case 'object':
      return value === null || isContainer(value) ? undefined : `a ${className(value)}`;
    default:
      return `a ${typeof value}`;
  }
}

function className(value: object): string {
  return (value as { readonly constructor?: { readonly name?: string } }).constructor?.name ?? 'class instance';
}
