import { EventEmitter } from 'node:events';
import { inspect } from 'node:util';

/** Matches a private field declaration in a class's source text, but not methods or uses such as `this.#a`. */
const PRIVATE_FIELD = /(?<=[{};\n]\s*(?:static\s+)?)#[\w$]+(?=\s*[=;}\n])/g;

/** Whether the value is a resource, such as a server or a node, rather than data. */
function isResource(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'function';
  if (value instanceof EventEmitter || value instanceof EventTarget || value instanceof Promise) return true;
  return Symbol.asyncDispose in value;
}

/** Own properties without getters, which must not run. */
function dataOf(object: object): [string, unknown][] {
  return Object.entries(Object.getOwnPropertyDescriptors(object)).map(([name, { value }]) => [name, value as unknown]);
}

/** The fields other than `state` that may hold data. */
function dataFields(app: object): [string, unknown][] {
  return dataOf(app).filter(([name, value]) => name !== 'state' && value !== undefined && !isResource(value));
}

/** The private fields that the classes of an app declare. Their values cannot be read. */
export function privateFields(app: object): string[] {
  const names: string[] = [];
  for (
    let prototype: unknown = Object.getPrototypeOf(app);
    prototype !== null;
    prototype = Object.getPrototypeOf(prototype)
  ) {
    const source = String(Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value);
    names.push(...(source.match(PRIVATE_FIELD) ?? []));
  }
  return [...new Set(names)];
}

/** Detects changes to fields other than `state`, which snapshots do not include. */
export class FieldWatch {
  readonly #app: object;
  readonly #initial: ReadonlyMap<string, string>;

  constructor(app: object) {
    this.#app = app;
    this.#initial = this.#read();
  }

  /** The names of the fields that are not as they were at the start. */
  changed(): string[] {
    return [...this.#read()].filter(([name, text]) => this.#initial.get(name) !== text).map(([name]) => name);
  }

  #read(): Map<string, string> {
    const fields = dataFields(this.#app);
    return new Map(fields.map(([name, value]) => [name, inspect(value, { depth: 3, customInspect: false })]));
  }
}
