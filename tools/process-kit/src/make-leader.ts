import { until } from './wait.js';

/** The part of `RaftClient` that `makeLeader` uses. */
interface Administrator<Id> {
  status(): Promise<{ readonly leader?: string | undefined }>;
  transferLeadership(target: Id): Promise<unknown>;
}

/** A transfer has one election timeout, which a busy machine can exceed. Its target may still win afterwards. */
const RETRIED = new Set<unknown>(['TRANSFER_FAILED', 'INVALID_ARGUMENT']);

/** Repeats a transfer of leadership until `id` leads, as an operator does. */
export function makeLeader<Id extends string>(administrator: Administrator<NoInfer<Id>>, id: Id): Promise<void> {
  let failure: unknown;
  return until(
    async () => {
      try {
        await administrator.transferLeadership(id);
        return true;
      } catch (error) {
        if (!RETRIED.has((error as { readonly code?: unknown }).code)) throw error;
        failure = error;
        return (await administrator.status()).leader === id;
      }
    },
    () => `${id} leads: ${String(failure)}`,
  );
}
