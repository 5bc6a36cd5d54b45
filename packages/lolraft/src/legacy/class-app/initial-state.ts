import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { scanState } from './scan.js';
import { unsupportedStateError, keysOf, type DecodedState, type Keys } from './state.js';
import type { StateApp } from './types.js';
import { isPlainObject, pathText, type Path } from './values.js';

/** The state that an app was constructed with. A node works on a copy of it, as released programs expect. */
export class InitialState {
  readonly keys: Keys;
  readonly #original: unknown;
  readonly #json: string;

  /** @throws {InvalidArgumentError} unless the state is plain JSON. */
  constructor(app: StateApp) {
    const { state } = app;
    const { nonJson, unsupported } = scanState(state);
    const finding = unsupported ?? nonJson;
    if (finding !== undefined) throw unsupportedStateError(finding);
    this.#original = state;
    this.#json = JSON.stringify({ state });
    this.keys = keysOf(state);
  }

  copy(): unknown {
    return (JSON.parse(this.#json) as { readonly state?: unknown }).state;
  }

  /** Whether something has written to the original although the node works on a copy, through a field or a closure. */
  wasWrittenTo(): boolean {
    try {
      return JSON.stringify({ state: this.#original }) !== this.#json;
    } catch {
      // The original was serializable at startup, so it must have changed.
      return true;
    }
  }

  /** Keys of this state that a snapshot lacks, except those that the app is known to have deleted. */
  missingIn({ state, initialKeys }: DecodedState): string[] {
    return missingKeys(this.keys, state, initialKeys, []).map((path) => pathText('state', path));
  }

  /**
   * The data of a class app has no app name, so only the shape of the state can reveal a different app.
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

function missingKeys(keys: Keys, value: unknown, known: Keys | undefined, path: Path): Path[] {
  if (!isPlainObject(value)) return [];
  return Object.entries(keys).flatMap(([key, inner]) => {
    const knownInner = known !== undefined && Object.hasOwn(known, key) ? known[key] : undefined;
    if (Object.hasOwn(value, key)) return missingKeys(inner, value[key], knownInner, [...path, key]);
    return knownInner === undefined ? [[...path, key]] : [];
  });
}
