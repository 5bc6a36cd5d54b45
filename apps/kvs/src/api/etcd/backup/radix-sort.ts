import { WorkBudget, type Stepwise } from '@lolraft/app/parts';

/** Each pass sorts by two bytes. */
const RADIX = 2 ** 16;
/** The cost of moving one number, as the bytes that can be copied in the same time. */
const NUMBER_BYTES = 512;

/**
 * Returns the indexes of the numbers, sorted by value. It is a stable radix sort, and takes linear time.
 * @param numbers Safe integers from 0 to `largest`.
 */
export function* sortedIndexes(numbers: Float64Array, largest: number): Stepwise<Uint32Array> {
  const budget = new WorkBudget();
  let order = new Uint32Array(numbers.length);
  for (let i = 0; i < order.length; i++) order[i] = i;
  let next = new Uint32Array(numbers.length);
  for (let unit = 1; unit <= largest; unit *= RADIX) {
    const digitOf = (index: number): number => Math.floor((numbers[index] as number) / unit) % RADIX;
    // After the prefix sum below, the output position of the first number with each digit.
    const starts = new Uint32Array(RADIX + 1);
    for (const position of order) {
      const digit = digitOf(position);
      starts[digit + 1] = (starts[digit + 1] as number) + 1;
      if (budget.spend(NUMBER_BYTES)) yield;
    }
    for (let digit = 0; digit < RADIX; digit++)
      starts[digit + 1] = (starts[digit + 1] as number) + (starts[digit] as number);
    for (const position of order) {
      const digit = digitOf(position);
      const to = starts[digit] as number;
      starts[digit] = to + 1;
      next[to] = position;
      if (budget.spend(NUMBER_BYTES)) yield;
    }
    [order, next] = [next, order];
  }
  return order;
}
