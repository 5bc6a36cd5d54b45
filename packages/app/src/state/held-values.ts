// A row or a field's object is a plain copy, so no getter sees a change of it after its command. Only a comparison
// does. Freezing would miss Map, Set and Date, and would break objects that the app has stored and still owns.
import { types } from 'node:util';

/** Estimated bytes of the record of an object, and of each of its keys and values. */
const OBJECT_BYTES = 200;
const ITEM_BYTES = 16;

const recorded = new WeakSet<object>();
/** Objects that several commands have held. Each command decodes its own copies, so these belong to the app. */
const ofApp = new WeakSet<object>();

/** The objects that a command has got from the state or has put there, with their contents at its end. */
export class HeldValues {
  /** An estimate of the memory that this keeps alive. */
  readonly bytes: number = 0;
  readonly #contents = new Map<object, readonly unknown[]>();
  #weakState: readonly [WeakRef<object>, readonly unknown[]] | undefined;

  constructor(state: object, values: readonly unknown[]) {
    const add = (value: unknown): void => {
      if (typeof value === 'object' && value !== null && !this.#contents.has(value) && !types.isProxy(value))
        this.#contents.set(value, contentsOf(value));
    };
    this.#contents.set(state, contentsOf(state));
    for (const value of values) add(value);
    // The loop also visits the objects that it adds.
    for (const [object, contents] of this.#contents) {
      (recorded.has(object) ? ofApp : recorded).add(object);
      this.bytes += OBJECT_BYTES;
      for (const item of contents) {
        this.bytes += ITEM_BYTES + (typeof item === 'string' ? item.length : 0);
        add(item);
      }
    }
  }

  /** @param withOwn whether to include the objects that are known to belong to the app. */
  hasChanged(withOwn: boolean): boolean {
    for (const [object, before] of this.#contents)
      if ((withOwn || !ofApp.has(object)) && differs(object, before)) return true;
    const [reference, before = []] = this.#weakState ?? [];
    const state = reference?.deref();
    return state !== undefined && differs(state, before);
  }

  /** Holds the state object only weakly, because it keeps old versions of whole tables alive. Call it once. */
  weakenState(): void {
    const [state, contents] = this.#contents.entries().next().value as [object, readonly unknown[]];
    this.#contents.delete(state);
    this.#weakState = [new WeakRef(state), contents];
  }

  release(): void {
    this.#contents.clear();
    this.#weakState = undefined;
  }
}

function differs(object: object, before: readonly unknown[]): boolean {
  const now = contentsOf(object);
  return now.length !== before.length || now.some((item, at) => !Object.is(item, before[at]));
}

/** One level of an object. It calls no getter, because those of an ended state throw. */
function contentsOf(object: object): unknown[] {
  if (types.isDate(object)) return [object.getTime()];
  if (types.isMap(object)) return [...object.keys(), ...object.values()];
  if (types.isSet(object)) return [...object];
  if (types.isUint8Array(object))
    return object.length === 0 ? [] : [Buffer.from(object.buffer, object.byteOffset, object.length).toString('latin1')];
  if (Array.isArray(object)) return [object.length, ...Object.values<unknown>(object)];
  const keys = Object.keys(object);
  return [...keys, ...keys.map((key): unknown => Object.getOwnPropertyDescriptor(object, key)?.value)];
}
