import { writeFileSync } from 'node:fs';
import { UsageError } from '@lolraft/tool-process-kit';
import { FULL_SIZE } from './expensive/round.js';
import { runExpensive } from './expensive/run.js';
import { isIsolated, MissingRequirementError, rerunIsolated } from './links/namespaces.js';
import { HistoryViolation } from './load/epochs.js';
import { parseOptions, USAGE } from './options.js';
import { run, type RunResult } from './run.js';

function summary(result: RunResult): string {
  const { seed, seconds, faults, checked, counted, watched, leases, moved, looks } = result;
  const { writes, reads, ranges, localReads, refused, unknown } = result;
  const commands = Object.entries(moved).map(([name, count]) => `${String(count)} ${name}`);
  const shards =
    commands.length === 0 ? '' : `, raftctl shards: ${commands.join(', ')}; ${String(looks)} ownership checks`;
  return [
    `seed ${seed}, ${seconds} s: ${faults} faults`,
    `${writes} writes, ${reads} linearizable and ${localReads} local reads, ${ranges} of ranges, ` +
      `${refused} refused, ${unknown} with an unknown outcome`,
    `${checked} calls, ${counted} counts and ${watched} watched changes checked, ${leases} leases${shards}`,
    `${result.comparisons} comparisons of replicas`,
    ...result.links.map((link) => `${link.id} lost ${link.lost} of ${link.packets} packets at ${link.roundTrip} ms`),
    `${result.ran.join(', ')}: everything held`,
  ].join('; ');
}

async function main(): Promise<number> {
  const options = parseOptions(process.argv.slice(2));
  if (options === 'help') {
    process.stdout.write(USAGE);
    return 0;
  }
  try {
    if (options.lossy !== undefined && !isIsolated()) return await rerunIsolated();
    const log = (line: string): void => void process.stderr.write(`${line}\n`);
    if (options.expensive !== undefined) {
      const rounds = JSON.stringify(
        await runExpensive({ ...options, scheme: options.expensive, size: FULL_SIZE }, log),
      );
      process.stdout.write(options.json ? `${rounds}\n` : `seed ${options.seed}, rounds ${rounds}: everything held\n`);
      return 0;
    }
    const result = await run(options, log);
    process.stdout.write(`${options.json ? JSON.stringify(result) : summary(result)}\n`);
    return 0;
  } catch (error) {
    if (error instanceof MissingRequirementError) {
      process.stdout.write(`FAILED: ${error.message}\n`);
      return 2;
    }
    process.stdout.write(
      `seed ${String(options.seed)} FAILED: ` +
        `${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`,
    );
    if (error instanceof HistoryViolation) {
      const file = `chaos-${String(options.seed)}.jsonl`;
      writeFileSync(file, error.operations.map((operation) => `${JSON.stringify(operation)}\n`).join(''));
      process.stdout.write(`the calls are in ${file}; lol-history check ${file} draws them\n`);
    }
    return 1;
  }
}

// Exit handlers end the servers and remove their data.
for (const [signal, code] of [
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const) {
  process.once(signal, () => process.exit(code));
}

main().then(
  (code) => {
    process.exitCode = code;
  },
  (error: unknown) => {
    const usage = error instanceof UsageError;
    process.stderr.write(`${usage ? `${error.message}\n\n${USAGE}` : String(error)}\n`);
    process.exitCode = usage ? 2 : 1;
  },
);
