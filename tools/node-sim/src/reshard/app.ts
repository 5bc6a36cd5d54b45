// A ledger on shards. Each write stores a row with a token, and may set a timer and emit an effect for that row.
import { type Context, type DeclaredApp, defineApp, effect, Table } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import { shardApp } from '@lolraft/sharding/declared';

/** The forms of the named migration `addTags`. Each gives every key a random tag, and is not idempotent. */
export interface Migration {
  /** The key for which the migration throws. */
  readonly failsFor?: string;
  /** Whether the migration also gives each key a row in the table `notes`, which the other forms do not create. */
  readonly hasNotes?: true;
  /** Whether the migration doubles the padding of each key. */
  readonly doublesPadding?: true;
}

/** The code that a host runs. */
export interface Build {
  /** Whether the build runs on 0.4.0, and so logs calls. */
  readonly isReleased: boolean;
  /** Version 2 has `migrateRows`. */
  readonly version: 1 | 2;
  /** Whether the build's tokens come from the system's clock and random numbers. */
  readonly isRandom: boolean;
  readonly migration?: Migration | undefined;
}

/** `fired` and `mailed` say whether the timer and the effect of the write have run. */
export interface Row {
  readonly id: number;
  readonly token: string;
  readonly fired: boolean;
  readonly mailed: boolean;
}

/** `upgrades` and `migrations` count the runs of `migrateRows` and of `addTags` for the key. */
export interface Summary {
  readonly writes: number;
  readonly upgrades: number;
  readonly migrations: number;
}

export interface Reading extends Summary {
  readonly rows: readonly Row[];
  readonly tag: number | undefined;
  readonly note: number | undefined;
  /** The length of the key's padding, in characters. */
  readonly padding: number;
}

export interface Write {
  readonly key: string;
  readonly id: number;
  /** The delay of the timer. Without it, the write has no tasks. */
  readonly delay?: number | undefined;
}

interface State {
  readonly rows: Table<[string, number], Row>;
  readonly summaries: Table<string, Summary>;
  readonly paddings: Table<string, string>;
  tags?: Table<string, number>;
  notes?: Table<string, number>;
}

type Keyed = Pick<Write, 'key'>;
type Fail = (message: string) => void;

function addTags({ failsFor, hasNotes, doublesPadding }: Migration, fail: Fail) {
  return (state: State): void => {
    state.tags = new Table();
    if (hasNotes) state.notes = new Table();
    for (const [key, summary] of [...state.summaries]) {
      if (key === failsFor) throw new RangeError('this key cannot be migrated');
      if (summary.migrations > 0) fail(`migration count: ${key} is migrated again`);
      state.summaries.set(key, { ...summary, migrations: summary.migrations + 1 });
      state.tags.set(key, Math.random());
      state.notes?.set(key, Math.random());
    }
    if (doublesPadding) for (const [key, text] of [...state.paddings]) state.paddings.set(key, text + text);
  };
}

function declare(build: Build, fail: Fail): DeclaredApp {
  const { version, isRandom, migration } = build;
  const mark = ({ rows }: State, { key, id }: Write, task: 'fired' | 'mailed'): void => {
    const row = rows.get([key, id]);
    if (row === undefined) fail(`lost write: the task of write ${id} finds no row`);
    // An effect may run again, and a timer may not.
    else if (task === 'fired' && row.fired) fail(`applied twice: the timer of write ${id}`);
    else rows.set([key, id], { ...row, [task]: true });
  };
  return defineApp({
    name: 'ledger',
    version,
    ...(version > 1 &&
      migration === undefined && {
        previous: declare({ ...build, version: 1 }, fail),
        migrateRows: { summaries: (summary: Summary): Summary => ({ ...summary, upgrades: summary.upgrades + 1 }) },
      }),
    state: (): State => ({
      rows: new Table(),
      summaries: new Table(),
      paddings: new Table(),
      ...(migration && { tags: new Table() }),
      ...(migration?.hasNotes && { notes: new Table() }),
    }),
    ...(migration && { migrations: { addTags: addTags(migration, fail) } }),
    effects: { mail: effect() },
    commands: {
      add({ rows, summaries }: State, { key, id, delay }: Write, { uuid, after, emit }: Context): string {
        const token = isRandom ? `${Math.random()} ${Date.now()}` : uuid();
        const summary = summaries.get(key) ?? { writes: 0, upgrades: 0, migrations: 0 };
        rows.set([key, id], { id, token, fired: false, mailed: false });
        summaries.set(key, { ...summary, writes: summary.writes + 1 });
        if (delay === undefined) return token;
        after(delay, 'fire', { key, id });
        emit('mail', { key, id });
        return token;
      },
      fire: (state: State, write: Write) => mark(state, write, 'fired'),
      markMailed: (state: State, write: Write) => mark(state, write, 'mailed'),
      pad({ paddings }: State, { key, length }: Keyed & { readonly length: number }): void {
        paddings.set(key, 'x'.repeat(length));
      },
    },
    queries: {
      read: ({ rows, summaries, paddings, tags, notes }: State, { key }: Keyed): Partial<Reading> => ({
        ...summaries.get(key),
        rows: [...rows.values({ prefix: [key] })],
        tag: tags?.get(key),
        note: notes?.get(key),
        padding: paddings.get(key)?.length ?? 0,
      }),
    },
  } as never);
}

export function appOf(build: Build, fail: Fail): ReturnType<typeof shardApp<DeclaredApp>> {
  const app = declare(build, fail);
  const key = (input: Keyed): string => input.key;
  const keys = { add: key, fire: key, markMailed: key, pad: key, read: key };
  return shardApp(build.isReleased ? asReleased(app) : app, keys as never);
}
