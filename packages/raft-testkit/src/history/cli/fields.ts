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
  readonly #unread: Map<string, unknown>;

  constructor(line: number, what: string, value: unknown) {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new FormatError(line, `${what} is not an object`);
    this.#line = line;
    this.#what = what;
    this.#unread = new Map(Object.entries(value));
  }

  fail(message: string): never {
    throw new FormatError(this.#line, message);
  }

  /** Consumes a member. Returns undefined if it is absent. */
  take(name: string): unknown {
    const value = this.#unread.get(name);
    this.#unread.delete(name);
    return value;
  }

  has(name: string): boolean {
    return this.#unread.get(name) !== undefined;
  }

  object(name: string): Fields {
    return new Fields(this.#line, `"${name}"`, this.take(name));
  }

  /** @param isValid Checks the member's type, which `kind` describes for the error message. */
  required<T>(name: string, isValid: (value: unknown) => value is T, kind: string): T {
    const value = this.take(name);
    return isValid(value) ? value : this.fail(`${this.#what} has no "${name}" that is ${kind}`);
  }

  /** Returns an object with only this member, or an empty object if it is absent. */
  optional<Name extends string, T>(
    name: Name,
    isValid: (value: unknown) => value is T,
    kind: string,
  ): { readonly [_ in Name]?: T } {
    return this.has(name) ? ({ [name]: this.required(name, isValid, kind) } as { readonly [_ in Name]?: T }) : {};
  }

  end(): void {
    const [name] = this.#unread.keys();
    if (name !== undefined) this.fail(`${this.#what} has an unknown member "${name}"`);
  }
}
