/** The nesting limit is fixed, so that the result does not depend on the stack of a host. */
const MAX_DEPTH = 1_000;

/** Names the first thing in `value` that does not survive a JSON round trip, such as `a Set in "tags"`. */
export function jsonProblem(value: unknown): string | undefined {
  return problemIn(value, undefined, 0);
}

function problemIn(value: unknown, field: string | undefined, depth: number): string | undefined {
  const own = problemOf(value, depth);
  if (own !== undefined) return field === undefined ? own : `${own} in ${JSON.stringify(field)}`;
  if (typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) {
    for (const item of value as unknown[]) {
      const problem = item === undefined ? 'undefined in an array' : problemIn(item, field, depth + 1);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }
  for (const [name, item] of Object.entries(value)) {
    const problem = problemIn(item, name, depth + 1);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function problemOf(value: unknown, depth: number): string | undefined {
  switch (typeof value) {
    case 'string':
    case 'boolean':
    case 'undefined':
      return undefined;
    case 'number':
      return Number.isFinite(value) ? undefined : String(value);
    case 'object': {
      if (depth > MAX_DEPTH) return `a cycle, or more than ${MAX_DEPTH} levels`;
      if (value === null || Array.isArray(value)) return undefined;
      const prototype = Object.getPrototypeOf(value) as { readonly constructor?: { readonly name: string } } | null;
      if (prototype === null || prototype === Object.prototype) return undefined;
      return `a ${prototype.constructor?.name ?? 'class instance'}`;
    }
    default:
      return `a ${typeof value}`;
  }
}

/** The text of an error or warning about a result of `jsonProblem`. */
export function describeProblem(what: string, problem: string): string {
  return `${what} has ${problem}, which JSON does not bring back; use plain objects, arrays, strings and numbers`;
}
