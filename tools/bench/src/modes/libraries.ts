import { execFile } from 'node:child_process';
import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { olderCheckout } from '../goals/older.js';
import { type PhaseResult, phasesOf } from '../libraries/phases.js';
import { type Library, runRound } from '../libraries/round.js';
import type { BenchOptions, LibrarySide } from '../options.js';
import { median } from '../report/summary.js';
import { markdownTable, significant } from '../report/table.js';
import { logProgress, print, printTables } from './output.js';

const GO_MODULE = fileURLToPath(new URL('../../../programs/libraries', import.meta.url));
const SOURCE = fileURLToPath(new URL('..', import.meta.url));

/** Each way to call lol, beside other Raft libraries. The sides alternate, each round on new clusters. */
export async function libraries(options: BenchOptions, sides: readonly LibrarySide[]): Promise<void> {
  const folder = makeDataFolder(undefined, 'libraries');
  try {
    const all: { readonly library: Library; readonly rounds: Map<string, PhaseResult[]> }[] = [];
    for (const side of sides) all.push({ library: await prepare(side, folder.path, options), rounds: new Map() });
    for (let round = 1; round <= options.rounds; round++)
      // The order changes, because the writes of one side may slow the disk for the next.
      for (const { library, rounds } of round % 2 === 1 ? all : all.toReversed()) {
        const phases = phasesOf(options.duration, options.warmup, library.needsWarmup);
        const results = await runRound(library, phases, options.data);
        const named = results.flatMap((result, i) => (phases[i]?.name === undefined ? [] : { ...phases[i], result }));
        for (const { name = '', result } of named) rounds.set(name, [...(rounds.get(name) ?? []), result]);
        logProgress(`round ${round}, ${library.name}: ${named.map(({ result }) => cell([result])).join(' | ')}`);
      }
    if (options.json) {
      const results = all.map(({ library, rounds }) => [library.name, Object.fromEntries(rounds)] as const);
      print(JSON.stringify(Object.fromEntries(results), undefined, 2));
      return;
    }
    const header = ['writes/s; p99 ms', ...(all[0]?.rounds.keys() ?? [])];
    const rows = all.map(({ library, rounds }) => [library.name, ...rounds.values().map(cell)]);
    printTables([markdownTable(header, rows)]);
  } finally {
    folder.remove();
  }
}

function cell(rounds: readonly PhaseResult[]): string {
  return (['rate', 'p99'] as const).map((name) => significant(median(rounds.map((round) => round[name])))).join('; ');
}

async function prepare(side: LibrarySide, folder: string, { against }: BenchOptions): Promise<Library> {
  if (side === 'hashicorp' || side === 'dragonboat') {
    logProgress(`compiling ${side}: the first time, this may take some minutes`);
    const program = path.join(folder, 'libraries');
    await promisify(execFile)('go', ['build', '-o', program, '.'], { cwd: GO_MODULE });
    return { name: side, command: [program, side], needsWarmup: false, processes: 3 };
  }
  let source = SOURCE;
  if (side === 'older') {
    source = path.join(folder, 'older');
    cpSync(SOURCE, source, { recursive: true });
    writeFileSync(path.join(source, 'package.json'), '{"type":"module"}');
    symlinkSync(path.join(await olderCheckout(against), 'node_modules'), path.join(source, 'node_modules'));
  }
  const command = [process.execPath, path.join(source, 'libraries/member.js'), side] as const;
  return { name: side, command, needsWarmup: true, processes: side === 'client' ? 4 : 3 };
}
