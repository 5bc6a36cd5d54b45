/** A call that has run. The input of a command is the output of its schema. */
export interface Call {
  readonly kind: 'command' | 'query';
  readonly name: string;
  /** Encoded. */
  readonly input: string;
  /** The index of the last entry before it. */
  readonly after: number;
}

/** Of each function, this many first calls are kept, and as many last ones. */
const KEPT = 16;

/** A sample of the calls of a test, or of a log. */
export class UsedCalls {
  readonly #byName = new Map<string, Call[]>();

  add(call: Call): void {
    const calls = this.#byName.get(call.name) ?? [];
    if (calls.some(({ input, after }) => input === call.input && after === call.after)) return;
    if (calls.push(call) > 2 * KEPT) calls.splice(KEPT, 1);
    this.#byName.set(call.name, calls);
  }

  /** The functions take turns, each with its last call first. So a prefix covers as many as it can. */
  list(): Call[] {
    const lists = [...this.#byName.values()];
    return Array.from({ length: 2 * KEPT }, (_, turn) => lists.flatMap((calls) => calls.at(-1 - turn) ?? [])).flat();
  }
}
