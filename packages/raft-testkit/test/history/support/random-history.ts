import type { LockInput, LockOutput, Operation, RegisterInput, RegisterOutput } from '../../../src/history/index.js';
import type { SimRandom } from '../../../src/sim/index.js';

/** Removes undefined properties, which exact optional types do not allow. */
function compact<T extends object>(record: { readonly [Name in keyof T]: T[Name] | undefined }): T {
  return Object.fromEntries(Object.entries(record).filter(([, value]) => value !== undefined)) as T;
}

function one<T>(random: SimRandom, values: readonly T[]): T {
  return values[random.int(values.length)] as T;
}

/**
 * A small history of few values, in which calls overlap and up to nine in ten writes have an unknown outcome. Every
 * history has its own mix.
 */
function history<Input extends { readonly type: string }, Output>(
  random: SimRandom,
  isWrite: (input: Input) => boolean,
  randomCall: () => { readonly input: Input; readonly output: Output },
): Operation<Input, Output>[] {
  const lost = random.between(0, 0.9);
  const span = 4 + random.int(20);
  return Array.from({ length: 3 + random.int(8) }, () => {
    const { input, output } = randomCall();
    const called = random.int(span);
    if (!isWrite(input) || !random.chance(lost)) return { input, output, called, returned: called + random.int(6) };
    // A call that never returned may also have a known output.
    return { input, output: random.chance(0.9) ? undefined : output, called, returned: Infinity };
  });
}

export function randomRegisterHistory(random: SimRandom): Operation<RegisterInput, RegisterOutput>[] {
  const values = 2 + random.int(3);
  const swaps = random.between(0, 0.8);
  const value = (likely: number): number | undefined => (random.chance(likely) ? random.int(values) : undefined);
  return history<RegisterInput, RegisterOutput>(
    random,
    ({ type }) => type !== 'get',
    () => {
      if (random.chance(swaps)) {
        const input = { type: 'cas' as const, expected: random.int(values), value: random.int(values) };
        const done = random.chance(0.9) ? random.chance(0.6) : undefined;
        return { input, output: compact<RegisterOutput>({ value: value(0.2), done }) };
      }
      return random.chance(0.5)
        ? { input: { type: 'put', value: random.int(values) }, output: compact({ value: value(0.1) }) }
        : { input: { type: 'get' }, output: compact({ value: value(0.95) }) };
    },
  );
}

export function randomLockHistory(random: SimRandom): Operation<LockInput, LockOutput>[] {
  return history<LockInput, LockOutput>(
    random,
    ({ type }) => type !== 'owner',
    () => {
      const type = one(random, ['acquire', 'try', 'release', 'owner'] as const);
      const output = compact<LockOutput>({
        done: random.chance(0.7) ? random.chance(0.7) : undefined,
        owner: random.chance(0.3) ? one(random, [null, 'p', 'q']) : undefined,
        token: random.chance(0.3) ? random.int(5) : undefined,
      });
      return { input: type === 'owner' ? { type } : { type, holder: one(random, ['p', 'q']) }, output };
    },
  );
}
