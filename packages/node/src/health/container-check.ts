import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { sizeText } from '@lolraft/raft-core/internal';
import type { Check } from './check.js';

/** The part of the container's limit from which a node warns. */
const WARNING_FRACTION = 0.85;
/** Milliseconds for which a result is reused. A measurement reads several files. */
const MAX_AGE = 1_000;

/** Fails while the process is near the memory limit of its container, which may change while it runs. */
export function containerCheck(): Check {
  let latest: { readonly at: number; readonly text: string | undefined } | undefined;
  return {
    name: 'containerMemory',
    kind: 'containerMemory',
    problem() {
      const now = performance.now();
      if (latest === undefined || now - latest.at >= MAX_AGE) latest = { at: now, text: containerProblem() };
      return latest.text;
    },
  };
}

function containerProblem(): string | undefined {
  // Systems without a limit report nothing, 0, or more than the total memory.
  const limit = process.constrainedMemory();
  const isLimited = limit > 0 && limit < totalmem();
  if (!isLimited || process.memoryUsage.rss() < WARNING_FRACTION * limit) return undefined;
  return (
    `the process is near its container's memory limit of ${sizeText(limit)}, at which it is killed. Its heap's limit ` +
    `is ${sizeText(getHeapStatistics().heap_size_limit)}: give the container more memory, or store less, and keep ` +
    "--max-old-space-size at most three quarters of the container's limit"
  );
}
