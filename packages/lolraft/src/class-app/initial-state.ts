import { InvalidArgumentError } from '@lolraft/raft-core';
import { dataFields, reaches } from './fields.js';
import { scanState } from './scan.js';
import { cannotBeKept, keysOf, type DecodedState, type Keys } from './state.js';
import type { StateApp } from './types.js';
import { isContainer, isPlainObject, pathText, replaceAt, valueAt, type Container, type Path } from './values.js';

/**
 * The state that an app was constructed with. A node normally works on a copy of it. But if a field of the app points
 * into it, its objects stay in use, and each snapshot is restored into them.
 */
export class InitialState {
  readonly keys: Keys;
  /** The fields of the app that point into the state. */
  readonly aliases: readonly string[];
  readonly #original: unknown;
  readonly #json: string;
  /** The objects that stay in use, each after those that it contains. Empty if there is no alias. */
  readonly #kept: ReadonlyMap<Container, Path>;

  /** @throws {InvalidArgumentError} unless the state is plain JSON. */
  constructor(app: StateApp) {
    const { state } = app;
    const { nonJson, unsupported } = scanState(state);
    const finding = unsupported ?? nonJson;
    if (finding !== undefined) throw cannotBeKept(finding);
    this.#original = state;
    this.#json = JSON.stringify({ state });
    this.keys = keysOf(state);
    const containers = new Map<Container, Path>();
    collectContainers(state, [], containers);
    this.aliases = dataFields(app)
      .filter(([, value]) => reaches(value, containers, app))
      .map(([name]) => name);
    this.#kept = this.aliases.length === 0 ? new Map() : containers;
  }

  copy(): unknown {
    return (JSON.parse(this.#json) as { readonly state?: unknown }).state;
  }

  /** Returns `decoded`, made of the objects that fields point to. */
  adopt(decoded: unknown): unknown {
    let state = decoded;
    const replacements = new Map<unknown, Container>();
    for (const [kept, path] of this.#kept) {
      const source = valueAt(state, path);
      if (!isContainer(source) || Array.isArray(source) !== Array.isArray(kept) || replacements.has(source)) continue;
      refill(kept, source);
      replacements.set(source, kept).set(kept, kept);
      state = replaceAt(state, path, kept);
    }
    if (replacements.size > 0) relink(state, replacements);
    return state;
  }

  /** Whether something has written to the original although the node works on a copy, such as through a closure. */
  wasWrittenTo(): boolean {
    if (this.#kept.size > 0) return false;
    try {
      return JSON.stringify({ state: this.#original }) !== this.#json;
    } catch {
      // It was JSON at the start.
      return true;
    }
  }

  /** Keys of this state that a snapshot lacks, except those that the app is known to have deleted. */
  missingIn({ state, initialKeys }: DecodedState): string[] {
    return missingKeys(this.keys, state, initialKeys, []).map((path) => pathText('state', path));
  }

  /**
   * A class has no name in its data, so another app shows only in the form of its state.
   * @throws {InvalidArgumentError}
   */
  checkSameApp({ state, initialKeys }: DecodedState): void {
    const [own, theirs] = [typeName(this.copy()), typeName(state)];
    if (own !== undefined && theirs !== undefined && own !== theirs)
      throw new InvalidArgumentError(`its state is ${theirs}, and that of this app is ${own}`);
    const ownKeys = Object.keys(this.keys);
    const theirKeys = Object.keys(initialKeys ?? (ownKeys.length > 0 && isPlainObject(state) ? state : {}));
    if (ownKeys.length + theirKeys.length > 0 && !ownKeys.some((key) => theirKeys.includes(key)))
      throw new InvalidArgumentError(`its state has no key in common with the initial state {${ownKeys.join(', ')}}`);
  }
}

/** Undefined for null and undefined, which an app may replace by anything. */
function typeName(value: unknown): string | undefined {
  if (value === null || value === undefined) return undefined;
  return Array.isArray(value) ? 'an array' : typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

/** Frozen objects are left out: nothing can be written through a reference to them. */
function collectContainers(value: unknown, path: Path, into: Map<Container, Path>): void {
  if (!isContainer(value) || into.has(value)) return;
  for (const [key, part] of Object.entries(value)) collectContainers(part, [...path, key], into);
  if (Object.isExtensible(value)) into.set(value, path);
}

function refill(target: Container, source: Container): void {
  if (Array.isArray(target)) target.length = 0;
  else for (const key of Object.keys(target)) Reflect.deleteProperty(target, key);
  // An assignment would treat the key `__proto__` as the prototype.
  for (const [key, value] of Object.entries(source))
    Object.defineProperty(target, key, { value, writable: true, enumerable: true, configurable: true });
}

/** Makes further references to a replaced object point to its replacement. */
function relink(state: unknown, replacements: ReadonlyMap<unknown, Container>): void {
  const found = new Set([state]);
  for (const each of found) {
    if (!isContainer(each)) continue;
    for (const [key, part] of Object.entries(each)) {
      if (typeof part !== 'object') continue;
      each[key] = replacements.get(part) ?? part;
      found.add(each[key]);
    }
  }
}

function missingKeys(keys: Keys, value: unknown, known: Keys | undefined, path: Path): Path[] {
  if (!isPlainObject(value)) return [];
  return Object.entries(keys).flatMap(([key, inner]) => {
    const knownInner = known !== undefined && Object.hasOwn(known, key) ? known[key] : undefined;
    if (Object.hasOwn(value, key)) return missingKeys(inner, value[key], knownInner, [...path, key]);
    return knownInner === undefined ? [[...path, key]] : [];
  });
}
