import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import type { startService } from './service.js';

export type Service = Awaited<ReturnType<typeof startService<'blocking'> | typeof startService<'reports'>>>;

export const runsOf = ({ output }: Service, what: string): number => output().split(`runs ${what}\n`).length - 1;

/** Runs `work` under write load, and checks that no write fails and that each is applied once. */
export async function underWrites(service: Service, work: () => Promise<void>): Promise<void> {
  const { commands, queries } = service.client;
  let [count, isDone] = [await commands.add(), false];
  const writes = until(async () => {
    expect(await commands.add()).to.equal(++count);
    return isDone;
  }, service.output);
  await Promise.all([writes, work().finally(() => (isDone = true))]);
  expect(await queries.count()).to.equal(count);
}
