// The leader's side of `MigrationLog`.
import { type Stepwise, TimeSlicer } from '@lolraft/raft-core/internal';
import { type EntryWriter, writeEntry } from '../group/leader.js';
import type { NamedMigration } from '../declared-migrations.js';
import type { Runner } from '../machine/runner.js';
import { recordsOf, targetOf } from './plan.js';
import { type MigrationObserver, recordMigrations, type RunMigration } from './record-migrations.js';

/** Characters of a fragment. */
const FRAGMENT_LENGTH = 64 * 1024;
const MAX_IN_FLIGHT = 32;
/** Milliseconds for which fragments may queue on a link. The rounds of reads wait behind them. */
const MAX_QUEUE_DELAY = 250;

export interface MigrationRunner extends Runner {
  /** On shards: replaces the run on the whole state. */
  readonly runMigration?: RunMigration;
}

/**
 * Runs all pending migrations or none. No command may be evaluated meanwhile. It returns early if the term ends.
 * @param build see `Meta.attempts`.
 * @param observe only for a state in memory.
 * @throws whatever made a migration fail.
 */
export async function migrate(
  leader: EntryWriter,
  pending: readonly NamedMigration[],
  build: string,
  observe?: MigrationObserver,
): Promise<void> {
  const { machine, host } = leader;
  // If a migration crashes the process, this entry is the only record of the attempt.
  if (!(await writeEntry(leader, { type: 'beginMigration', build }))) return;
  const base = machine.meta.base as string;
  let texts: string[] | undefined;
  try {
    texts = await record(leader, pending, observe);
  } catch (error) {
    await writeEntry(leader, { type: 'abortMigration', names: pending.map(({ name }) => name) });
    throw error;
  }
  if (texts === undefined) return;
  // A character takes at most three bytes.
  const parts = fragmentsOf(texts, Math.min(FRAGMENT_LENGTH, Math.floor((host.maxPayloadBytes?.() ?? Infinity) / 4)));
  const fragments = await sendFragments(leader, base, parts);
  const migrations = recordsOf(pending, machine.latest.manifest, machine.meta.manifest);
  const target = targetOf(pending, machine.latest.manifest, machine.meta.manifest);
  await writeEntry(leader, { type: 'commitMigration', base, fragments, target, migrations });
}

/** Writes the fragments, and returns their count. The number in flight grows only while it delays no commit. */
export async function sendFragments(leader: EntryWriter, base: string, texts: Iterable<string>): Promise<number> {
  const { host, signal } = leader;
  const inFlight = new Set<Promise<void>>();
  let [count, window, fastest] = [0, 1, Infinity];
  for (const text of texts) {
    const sentAt = host.clock.now();
    const write = writeEntry(leader, { type: 'fragment', base, position: count++ }, text).then(() => {
      const delay = host.clock.now() - sentAt;
      fastest = Math.min(fastest, delay);
      window = delay > fastest + MAX_QUEUE_DELAY ? Math.max(1, window - 1) : Math.min(MAX_IN_FLIGHT, window + 1);
      inFlight.delete(write);
    });
    inFlight.add(write);
    while (inFlight.size >= window) await Promise.race(inFlight);
    if (signal.aborted) break;
  }
  await Promise.all(inFlight);
  return count;
}

/** Runs the pending migrations, and returns their recorded changes. Undefined if the term has ended. */
async function record(
  leader: EntryWriter,
  pending: readonly NamedMigration[],
  observe: MigrationObserver | undefined,
): Promise<string[] | undefined> {
  const { machine, entries, signal } = leader;
  const { engine, meta } = machine;
  const { runMigration }: MigrationRunner = machine.runner;
  if (engine === undefined)
    return inSlices(leader, recordMigrations(machine.latest, machine, pending, observe, runMigration, machine.runner));
  const environment = { now: meta.now, seed: `${entries.seed} ${meta.base as string}` };
  try {
    return [
      await engine.recordMigrations(
        pending.map(({ name }) => name),
        environment,
        signal,
      ),
    ];
  } catch (error) {
    // The engine stops at the signal, and the next leader tries again.
    if (signal.aborted) return undefined;
    throw error;
  }
}

async function inSlices<T>({ machine, host, signal }: EntryWriter, work: Stepwise<T>): Promise<T | undefined> {
  const slicer = new TimeSlicer(host.clock);
  while (!signal.aborted) {
    const step = machine.runner.limited({ kind: 'other', name: 'a migration' }, () => work.next());
    if (step.done === true) return step.value;
    if (slicer.isDue()) await slicer.yield();
  }
  return undefined;
}

/** Cuts the joined texts into well-formed parts. It empties `texts`, so that the sent ones take no memory. */
function* fragmentsOf(texts: string[], length: number): Generator<string, void, undefined> {
  let rest = '';
  for (texts.reverse(); texts.length > 0; ) {
    rest += texts.pop() as string;
    while (rest.length > length) {
      const end = (rest.codePointAt(length - 1) as number) > 0xffff ? length - 1 : length;
      yield rest.slice(0, end);
      rest = rest.slice(end);
    }
  }
  yield rest;
}
