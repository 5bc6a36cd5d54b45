/** A malformed line in a history file. */
export class FormatError extends Error {
  readonly code = 'FORMAT';
  readonly line: number;

  constructor(line: number, message: string) {
    super(`line ${line}: ${message}`);
    this.name = 'FormatError';
    this.line = line;
  }
}

/** Reads the members of a JSON object by name and type. `end` rejects unread members, which catches misspelt names. */
export class Fields {
  readonly #line: number;
  readonly #what: string;
  readonly #left: Map<string, unknown>;

  constructor(line: number, what: string, value: unknown) {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new FormatError(line, `${what} is not an object`);
    this.#line = line;
    this.#what = what;
    this.#left = new Map(Object.entries(value));
  }

  fail(message: string): never {
    throw new FormatError(this.#line, message);
  }

  /** Consumes a member. Returns undefined if it is absent. */
  take(name: string): unknown {
    const value = this.#left.get(name);
    this.#left.delete(name);
    return value;
  }

  has(name: string): boolean {
    return this.#left.get(name) !== undefined;
  }

  object(name: string): Fields {
    return new Fields(this.#line, `"${name}"`, this.take(name));
  }

  /** @param isOne Checks the member's type, which `kind` describes for the error message. */
  required<T>(name: string, isOne: (value: unknown) => value is T, kind: string): T {
    const value = this.take(name);
    return isOne(value) ? value : this.fail(`${this.#what} has no "${name}" that is ${kind}`);
  }

  /** Returns an object with only this member, or an empty object if it is absent. */
  optional<Name extends string, T>(
    name: Name,
    isOne: (value: unknown) => value is T,
    kind: string,
  ): { readonly [_ in Name]?: T } {
    return this.has(name) ? ({ [name]: this.required(name, isOne, kind) } as { readonly [_ in Name]?: T }) : {};
  }

  end(): void {
    const [name] = this.#left.keys();
    if (name !== undefined) this.fail(`${this.#what} has an unknown member "${name}"`);
  }
}
