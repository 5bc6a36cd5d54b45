// Draws the shapes of values and keys, and then values of those shapes.
import type { Key } from '@lolraft/app';
import type { SimRandom } from '@lolraft/raft-testkit';

export type Shape<T = unknown> = (random: SimRandom) => T;

export const times = <T>(count: number, make: (position: number) => T): T[] =>
  Array.from({ length: count }, (_, position) => make(position));

const date: Shape = (random) => new Date(random.bits() * 1_000);
export const bytes: Shape<Uint8Array> = (random) => Uint8Array.from(times(random.int(24), () => random.int(256)));
export const longText: Shape<string> = (random) => random.pick(['ab', '😀', '"\n', "é'"]).repeat(random.int(100));

const LEAVES: readonly Shape[] = [
  date,
  date,
  bytes,
  longText,
  (random) => random.int(1_000),
  (random) => random.pick(['', '@', '[1]', '\0', '\ud83d', '2030-01-01T00:00:00.000Z']),
  (random) => [null, undefined, true, NaN, -0, Infinity, 0.1, 2n ** 70n, new Date(NaN)][random.int(9)],
];

export function drawShape(app: SimRandom, depth = 2): Shape {
  if (depth === 0 || app.chance(0.6)) return app.pick(LEAVES);
  const [item, other] = [drawShape(app, depth - 1), app.pick(LEAVES)];
  const items: Shape<unknown[]> = (random) => times(random.int(3), () => item(random));
  return app.pick<Shape>([
    items,
    (random) => ({ z: item(random), a: other(random) }),
    (random) => new Map(items(random).map((each) => [other(random), each])),
    (random) => new Set(items(random)),
  ]);
}

/** Each gives different keys for different positions, in another order than theirs. */
export const KEYS: readonly ((position: number) => Key)[] = [
  (position) => (position % 2 === 0 ? position : -position / 4),
  (position) => `${['', '\0', '😀', '\uffff'][position % 4] as string}${position}`,
  (position) => `${'long key '.repeat(12)}${position}`,
  (position) => [`user\0${position % 3}`, 20 - position],
];

/** Equal for values that an app cannot tell apart. The order of properties and items counts. */
export function textOf(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
  if (value instanceof Uint8Array) return `Bytes(${value.join()})`;
  if (Array.isArray(value)) return `[${value.map(textOf).join()}]`;
  if (value instanceof Map || value instanceof Set) return value.constructor.name + textOf([...value]);
  if ('getTime' in value) return `Date(${(value as Date).getTime()})`;
  const properties = Object.entries(value).map(([name, each]) => `${name}:${textOf(each)}`);
  return `{${properties.join()}}`;
}
