/**
 * Runs `step` for each item, at most `limit` at a time. After a failure it begins no further step. It settles only when
 * no step runs any more, so the caller may then release what the steps use.
 * @throws the first failure.
 */
export async function forEachLimited<T>(
  items: Iterable<T>,
  limit: number,
  step: (item: T, position: number) => Promise<unknown>,
): Promise<void> {
  const all = [...items];
  const queue = all.entries();
  const failures: unknown[] = [];
  const work = async (): Promise<void> => {
    for (const [position, item] of queue)
      try {
        if (failures.length > 0) return;
        await step(item, position);
      } catch (error) {
        failures.push(error);
      }
  };
  await Promise.all(Array.from({ length: Math.min(all.length, limit) }, work));
  if (failures.length > 0) throw failures[0];
}
