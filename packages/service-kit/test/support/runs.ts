const RUNS = Number(process.env['LOL_KVS_RUNS'] ?? 1);

/** The runs of a property test: `count` normally, and far more under `npm run soak`. */
export function runs(count: number): { readonly numRuns: number } {
  return { numRuns: Math.ceil(count * RUNS) };
}
