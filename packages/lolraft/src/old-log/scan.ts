import { isContainer, nonJsonKind, type Path } from './values.js';

export interface Finding {
  readonly path: Path;
  /** What the value is, such as `a Map` or `NaN`. */
  readonly kind: string;
}

/** The fields of one object whose value is undefined, each with its position among the keys. */
export type UnsetFields = readonly [object: Path, fields: readonly (readonly [position: number, key: string])[]];

/** The facts about a state that a snapshot needs. */
export interface Scan {
  /** For each further reference to an object: its path, and the path of the first reference. */
  readonly shared: (readonly [Path, Path])[];
  readonly unset: UnsetFields[];
  /** The first value that the structured clone algorithm preserves but JSON does not. */
  nonJson?: Finding;
  /** The first value that no snapshot can restore, such as a function or an instance of the app's own class. */
  unsupported?: Finding;
}

interface Visit {
  readonly value: unknown;
  readonly key: string | number;
  readonly parent: Visit | undefined;
}

const CLONED: readonly unknown[] = [
  ...[Map, Set, Date, ArrayBuffer, Buffer, Uint8Array, Uint16Array, Uint32Array, Int8Array, Int16Array, Int32Array],
  ...[Float32Array, Float64Array, BigInt64Array, BigUint64Array],
].map((type): unknown => type.prototype);

function isCloned(value: unknown): boolean {
  if (typeof value === 'object') return CLONED.includes(Object.getPrototypeOf(value));
  return typeof value !== 'function' && typeof value !== 'symbol';
}

function pathOf(visit: Visit): Path {
  const path: (string | number)[] = [];
  for (let at = visit; at.parent !== undefined; at = at.parent) path.push(at.key);
  return path.reverse();
}

function isInside(visit: Visit, outer: Visit): boolean {
  for (let at = visit.parent; at !== undefined; at = at.parent) if (at === outer) return true;
  return false;
}

/** Walks a state depth first. */
export function scanState(state: unknown): Scan {
  const scan: Scan = { shared: [], unset: [] };
  const seen = new Map<unknown, Visit>();
  const stack: Visit[] = [{ value: state, key: '', parent: undefined }];
  for (let visit = stack.pop(); visit !== undefined; visit = stack.pop()) {
    const parts = partsOf(visit, scan, seen);
    if (parts === undefined) continue;
    const isArray = Array.isArray(parts);
    const unset: [number, string][] = [];
    let position = 0;
    for (const key of isArray ? (parts as unknown[]).keys() : Object.keys(parts)) {
      const value = parts[key];
      if (typeof key === 'string' && value === undefined) unset.push([position, key]);
      position++;
      if (typeof value !== 'string' && !Number.isFinite(value)) stack.push({ value, key, parent: visit });
    }
    if (unset.length > 0) scan.unset.push([pathOf(visit), unset]);
  }
  return scan;
}

/** Records any findings about one value, and returns its children unless they were already visited. */
function partsOf(visit: Visit, scan: Scan, seen: Map<unknown, Visit>): Record<string | number, unknown> | undefined {
  const { value } = visit;
  const kind = nonJsonKind(value, typeof visit.key === 'number');
  if (kind !== undefined) scan[isCloned(value) ? 'nonJson' : 'unsupported'] ??= { path: pathOf(visit), kind };
  if (typeof value !== 'object' || value === null) return undefined;
  const first = seen.get(value);
  if (first !== undefined) {
    if (isInside(visit, first)) scan.nonJson ??= { path: pathOf(visit), kind: 'a cycle' };
    else scan.shared.push([pathOf(visit), pathOf(first)]);
    return undefined;
  }
  seen.set(value, visit);
  const parts = value instanceof Map || value instanceof Set ? [...(value as Iterable<unknown>)] : value;
  return isContainer(parts) ? parts : undefined;
}
