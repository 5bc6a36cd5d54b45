import { expect } from 'chai';
import { describe, it } from 'mocha';
import { HistoryViolation } from '../src/load/epochs.js';
import { DEFAULTS, run, type RunOptions, SHARDED_DEFAULTS } from '../src/run.js';

const SECONDS = 20;
/** With shards. More nodes and shards, for longer: `npm run soak`. */
const SHARDED_SECONDS = 10;
/** An upper bound: a stale read is found much sooner. */
const MAX_SECONDS = 120;

/** Runs chaos, and adds the log of faults to a failure. */
async function runLogged(options: RunOptions): ReturnType<typeof run> {
  const logLines: string[] = [];
  try {
    return await run(options, (line) => logLines.push(line));
  } catch (error) {
    if (error instanceof Error) error.message += `\nseed ${String(options.seed)}:\n${logLines.join('\n')}`;
    throw error;
  }
}

describe('real processes under kills, pauses and cuts', () => {
  it('keep the guarantees of every call', async () => {
    const seed = Number(process.env['LOL_FRESH_SEED'] ?? 1);
    const result = await runLogged({ ...DEFAULTS, seed, seconds: SECONDS });
    expect(result.faults).to.be.above(0);
    expect(result.checked).to.be.above(0);
    expect(result.watched).to.be.above(0);
    expect(result.comparisons).to.be.above(0);
    console.log(`      ${JSON.stringify(result)}`);
  }).timeout((SECONDS + 120) * 1_000);

  it('keep the guarantees while shards are moved, split and merged', async () => {
    const seed = Number(process.env['LOL_FRESH_SEED'] ?? 1);
    const result = await runLogged({
      ...SHARDED_DEFAULTS,
      seed,
      seconds: SHARDED_SECONDS,
      nodes: 3,
      shards: 6,
      callers: 4,
    });
    expect(result.faults).to.be.above(0);
    expect(result.checked).to.be.above(0);
    expect(result.counted).to.be.above(0);
    expect(result.looks).to.be.above(0);
    expect(result.comparisons).to.be.above(0);
    console.log(`      ${JSON.stringify(result)}`);
  }).timeout((SHARDED_SECONDS + 600) * 1_000);

  it('stale reads are detected', async () => {
    const options: RunOptions = { ...DEFAULTS, seconds: MAX_SECONDS, reads: ['stale'], watchers: 0 };
    const failure = await run(options, () => undefined).catch((error: unknown) => error);
    expect(failure).to.be.instanceOf(HistoryViolation);
  }).timeout((MAX_SECONDS + 120) * 1_000);
});
