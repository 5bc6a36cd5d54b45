import { EventEmitter } from 'node:events';
import { inspect } from 'node:util';

/** Objects that the search for a reference into the state visits, for each field. */
const MAX_VISITS = 10_000;
/** The declaration of a private field, in the source text of a class. Methods and uses such as `this.#a` do not match. */
const PRIVATE_FIELD = /(?<=[{};\n]\s*(?:static\s+)?)#[\w$]+(?=\s*[=;}\n])/g;

/** Something that an app uses, such as a server or a node, as opposed to data. */
function isResource(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'function';
  if (value instanceof EventEmitter || value instanceof EventTarget || value instanceof Promise) return true;
  return Symbol.asyncDispose in value;
}

/** Own properties without getters, which must not run. */
function dataOf(object: object): [string, unknown][] {
  return Object.entries(Object.getOwnPropertyDescriptors(object)).map(([name, { value }]) => [name, value as unknown]);
}

/** The fields beside `state` that may hold data. */
export function dataFields(app: object): [string, unknown][] {
  return dataOf(app).filter(([name, value]) => name !== 'state' && value !== undefined && !isResource(value));
}

/** The private fields that the classes of an app declare. Their values cannot be read. */
export function privateFields(app: object): string[] {
  const names: string[] = [];
  for (let at: unknown = Object.getPrototypeOf(app); at !== null; at = Object.getPrototypeOf(at)) {
    const source = String(Object.getOwnPropertyDescriptor(at, 'constructor')?.value);
    names.push(...(source.match(PRIVATE_FIELD) ?? []));
  }
  return [...new Set(names)];
}

/** Whether `value` is one of `targets`, or refers to one other than through the app. */
export function reaches(value: unknown, targets: ReadonlyMap<unknown, unknown>, app: object): boolean {
  const found = new Set<unknown>([value]);
  for (const each of found) {
    if (targets.has(each)) return true;
    if (typeof each !== 'object' || each === null || each === app || ArrayBuffer.isView(each)) continue;
    const parts = each instanceof Map || each instanceof Set ? each.values() : dataOf(each).map(([, part]) => part);
    for (const part of parts) if (found.size < MAX_VISITS && typeof part === 'object') found.add(part);
  }
  return false;
}

/** Notices fields beside `state` that change. No snapshot holds them. */
export class FieldWatch {
  readonly #app: object;
  readonly #ignored: readonly string[];
  readonly #initial: ReadonlyMap<string, string>;

  constructor(app: object, ignored: readonly string[]) {
    this.#app = app;
    this.#ignored = ignored;
    this.#initial = this.#read();
  }

  /** The names of the fields that are not as they were at the start. */
  changed(): string[] {
    return [...this.#read()].filter(([name, text]) => this.#initial.get(name) !== text).map(([name]) => name);
  }

  #read(): Map<string, string> {
    const fields = dataFields(this.#app).filter(([name]) => !this.#ignored.includes(name));
    return new Map(fields.map(([name, value]) => [name, inspect(value, { depth: 3, customInspect: false })]));
  }
}
