import { types } from 'node:util';
import { invalidValue } from '../errors.js';

/** @limit Levels of nesting in a value. A fixed limit keeps the recursive codec independent of a node's stack size. */
const MAX_DEPTH = 100;

/**
 * @limit Characters of one encoded value, such as a row or a result. A larger one gets `INVALID_VALUE`. A snapshot
 * handles a value in one step, so this bounds the duration of a step.
 */
export const MAX_VALUE_LENGTH = 4 * 1024 * 1024;

/** For each object that a command stores: the row or state that holds it. */
export type Owners = Map<object, ValueCheck>;

/** Whether the prototype is `Object.prototype`, also of another realm, such as the sandbox of a test runner. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === Object.prototype) return true;
  return prototype !== null && Object.getPrototypeOf(prototype) === null && Object.hasOwn(prototype, 'isPrototypeOf');
}

export const INSPECT = Symbol.for('nodejs.util.inspect.custom');

/** The hidden `toJSON` of a state whose getters throw. A logger may serialize it after its command. */
export const showEndedState = (): string => '[the state of a call that has ended]';

/** The hidden method `INSPECT` of a state whose getters decode its fields. It also marks such a state. */
export function showLazyState(this: object): object | string {
  return Reflect.get(this, 'toJSON') === showEndedState ? showEndedState() : plainCopy(this);
}

function plainCopy(state: object): object {
  return Object.fromEntries(Object.entries(state));
}

/** @param bytes such as "5000000". */
export function tooLarge(name: string, bytes: string, limit: string): Error {
  return invalidValue(`${name} takes ${bytes} bytes, and ${limit}`);
}

/** The end of the message of `tooLarge`. A command may catch and store it, so replicas need the same text. */
export function valueLimit(owners: Owners | undefined): string {
  return owners === undefined
    ? 'the limit is 4 MiB: split it over several calls'
    : 'the limit is 4 MiB: split it into rows of a Table';
}

/**
 * Checks that the codec can restore one value exactly, and finds out whether JSON can. It stops at a value that no
 * encoding can fit, because encoding that could take seconds, or fill the heap.
 */
export class ValueCheck {
  #hasDates = false;
  /** Whether the value has anything else that JSON does not restore. */
  #hasOthers = false;
  readonly #name: () => string;
  readonly #path: (string | number)[] = [];
  #owners: Owners | undefined;
  readonly #limit: string;
  /** Advice only for values of a state. For others, a command of a log of calls may have caught and stored the text. */
  readonly #symbolAdvice: string;
  /** The characters that each encoding needs at least. */
  #minLength = 0;
  /** The characters of all strings. JSON needs them, but devalue stores equal strings once. */
  #stringLength = 0;
  /** The strings from the one on with which `#stringLength` has exceeded the limit. */
  #laterStrings: Set<string> | undefined;

  /**
   * @param name names the value in error messages.
   * @param owners is shared by all values that one command stores, to find an object that is in two of them.
   * @param limit ends the message for a value that is too large.
   */
  constructor(name: () => string, owners?: Owners, limit = valueLimit(owners)) {
    this.#name = name;
    this.#owners = owners;
    this.#limit = limit;
    this.#symbolAdvice = owners === undefined ? '' : ': if a logger has added it, log a copy, such as { ...row }';
  }

  /** Whether JSON restores the value. Valid after `visit`. */
  get isJson(): boolean {
    return !this.#hasDates && !this.#hasOthers;
  }

  /** Whether the value has dates, and JSON restores all the rest. */
  get isJsonWithDates(): boolean {
    return this.#hasDates && !this.#hasOthers;
  }

  /** @throws {AppError} `INVALID_VALUE`, with the path of the part that cannot be restored. */
  visit(value: unknown): void {
    this.#visit(value);
    if (this.isJson) this.#checkLength(this.#stringLength);
  }

  #checkLength(length: number): void {
    if (length > MAX_VALUE_LENGTH) throw tooLarge(this.#name(), `at least ${Math.floor(length)}`, this.#limit);
  }

  /** Whether the value is a primitive that JSON restores. It also counts the length of a string. */
  #visitJsonPrimitive(value: unknown): boolean {
    if (typeof value !== 'string')
      return typeof value === 'boolean' || (Number.isFinite(value) && !Object.is(value, -0));
    this.#stringLength += value.length;
    if (this.#stringLength <= MAX_VALUE_LENGTH || this.#laterStrings?.has(value) === true) return true;
    (this.#laterStrings ??= new Set()).add(value);
    this.#checkLength((this.#minLength += value.length));
    return true;
  }

  #visit(value: unknown): void {
    if (this.#visitJsonPrimitive(value)) return;
    switch (typeof value) {
      case 'number':
      case 'undefined':
      case 'bigint':
        this.#hasOthers = true;
        return;
      case 'object':
        if (value !== null && this.#claim(value)) this.#visitObject(value);
        return;
      default:
        this.#refuse(`is a ${typeof value}, which cannot be stored`);
    }
  }

  /** Records the owner of an object. Returns false if this value has the object already. */
  #claim(object: object): boolean {
    this.#owners ??= new Map();
    const owner = this.#owners.get(object);
    if (owner === this) {
      this.#hasOthers = true;
      return false;
    }
    // Rows are stored apart, so a later change of the object would reach only one of them.
    if (owner !== undefined && !Object.isFrozen(object) && !types.isDate(object) && !types.isUint8Array(object))
      this.#refuse(`is an object that is also in ${owner.#name()}: store its key, or a copy (structuredClone)`);
    this.#owners.set(object, this);
    return true;
  }

  #visitObject(object: object): void {
    if (this.#path.length >= MAX_DEPTH) this.#refuse(`is nested more than ${MAX_DEPTH} levels deep`);
    if (isPlainObject(object)) {
      this.#visitProperties(object);
      return;
    }
    const prototype = Object.getPrototypeOf(object) as { readonly constructor?: { readonly name?: string } } | null;
    // The fake timers of Vitest and Sinon replace `Date` by a subclass.
    const kind = prototype === Date.prototype ? 'Date' : prototype?.constructor?.name;
    if (kind === 'Array' && Array.isArray(object)) {
      this.#visitArray(object);
      return;
    }
    if (kind === 'Date') this.#hasDates = true;
    else this.#hasOthers = true;
    if (prototype === null) this.#visitProperties(object);
    else if ((kind === 'Uint8Array' || kind === 'Buffer') && types.isUint8Array(object))
      this.#checkLength((4 / 3) * object.length);
    else if (kind === 'Map' && types.isMap(object)) this.#visitItems(object, kind, [...object].flat());
    else if (kind === 'Set' && types.isSet(object)) this.#visitItems(object, kind, [...object]);
    else if (kind === 'Date' && types.isDate(object)) this.#visitItems(object, kind, []);
    else if (kind === 'Table')
      this.#refuse('is a Table, which can only be a field of the state itself: use its rows, such as [...table]');
    else if (typeof (object as Partial<Iterator<unknown>>).next === 'function')
      this.#refuse('is an iterator, which cannot be stored: make an array of it, with [...iterator]');
    else
      this.#refuse(
        `is an instance of ${kind ?? 'a class'}, which cannot be stored: use plain objects, arrays, Map, Set, ` +
          'Date or Uint8Array',
      );
  }

  #visitProperties(object: object): void {
    // `Reflect.ownKeys` takes six times as long as the two lists.
    const symbols = Object.getOwnPropertySymbols(object);
    if (symbols.at(-1) === INSPECT && Reflect.get(object, INSPECT) === showLazyState) {
      this.#visitProperties(plainCopy(object));
      return;
    }
    for (const key of Object.getOwnPropertyNames(object)) {
      const property = Object.getOwnPropertyDescriptor(object, key) as PropertyDescriptor;
      // A property takes at least two quotes, a colon and a value.
      this.#checkLength((this.#minLength += key.length + 4));
      if (property.enumerable === true && key !== '__proto__' && this.#visitJsonPrimitive(property.value)) continue;
      this.#path.push(key);
      if (key === '__proto__') this.#refuse('is not allowed as a key: use a Map or a Table');
      if (!('value' in property)) this.#refuse('is a getter or setter, which cannot be stored: use a query');
      if (property.enumerable !== true) this.#refuse('is not enumerable, which cannot be stored');
      this.#visit(property.value);
      this.#path.pop();
    }
    if (symbols.length > 0) this.#refuse(`has a symbol as a key, which cannot be stored${this.#symbolAdvice}`);
  }

  #visitArray(array: readonly unknown[]): void {
    const keys = Object.keys(array);
    // Indexes come first among the keys.
    const last = keys.at(-1);
    if (last !== undefined && !(String(Number(last) >>> 0) === last && Number(last) < array.length))
      this.#refuse(`is an array with the property ${JSON.stringify(last)}, which cannot be stored`);
    // An item takes at least a value and a comma.
    this.#checkLength((this.#minLength += 2 * keys.length));
    const isDense = keys.length === array.length;
    if (!isDense) this.#hasOthers = true;
    for (let i = 0; i < keys.length; i++) {
      const index = isDense ? i : Number(keys[i]);
      this.#path.push(index);
      this.#visit(array[index]);
      this.#path.pop();
    }
  }

  #visitItems(object: object, kind: string, items: readonly unknown[]): void {
    const property = Object.keys(object)[0];
    if (property !== undefined)
      this.#refuse(`is a ${kind} with the property ${JSON.stringify(property)}, which cannot be stored`);
    if (items.length === 0) return;
    this.#path.push(`(in the ${kind})`);
    this.#checkLength((this.#minLength += 2 * items.length));
    for (const item of items) this.#visit(item);
    this.#path.pop();
  }

  #refuse(problem: string): never {
    const steps = this.#path.slice(0, 10).map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`));
    throw invalidValue(`${this.#name()}${steps.join('').slice(0, 200)} ${problem}`);
  }
}
