import { CorruptionError, type DurableState } from '@lolraft/raft-core';
import { expect } from 'chai';
import { durableStateConformance } from '../../src/index.js';
import { SimState } from '../../src/sim/workload/sim-state.js';
import { factoryOf, type Fault, type Kind } from './fixture.js';

type Syncs = (wrote: { commands: number }) => boolean;

/** Syncs only if `syncs` agrees, given the commands since the process began or installed a snapshot. */
function skipsSync(syncs: Syncs): Fault {
  return ({ app: { durableState }, format }) => {
    const wrote = { commands: 0 };
    const real = { ...format };
    const durable = { ...durableState };
    format.append = (command, state) => {
      wrote.commands++;
      real.append(command, state);
    };
    format.install = (state) => {
      wrote.commands = 0;
      real.install(state);
    };
    durableState.checkpoint = (index) => {
      const checkpoint = durable.checkpoint(index);
      return syncs(wrote) ? checkpoint : { sync: () => undefined, read: () => [] };
    };
  };
}

type Parts = Parameters<Fault>[0];

/** Replaces methods of the file format. `real` has the originals. */
function inFormat(change: (real: Parts['format'], parts: Parts) => Partial<Parts['format']>): Fault {
  return (parts) => Object.assign(parts.format, change({ ...parts.format }, parts));
}

function inDurable(change: (real: DurableState, parts: Parts) => Partial<DurableState>): Fault {
  return (parts) => Object.assign(parts.app.durableState, change({ ...parts.app.durableState }, parts));
}

/** Each fault, with patterns for the titles of cases that must all fail. */
const FAULTS: [what: string, kind: Kind, titles: RegExp, fault: Fault][] = [
  ['never syncs', 'inPlace', /^power loss: (neither|.*before it is reported)/, skipsSync(() => false)],
  [
    'syncs only after commands of its own',
    'inPlace',
    /^power loss: .*(earlier process|installed snapshot)/,
    skipsSync(({ commands }) => commands > 0),
  ],
  [
    'takes a segment without commands for damage',
    'appendOnly',
    /checkpoint of (the empty|an installed)/,
    inFormat((real) => ({ open: (text) => real.open(text.endsWith(' 0') ? 'none' : text) })),
  ],
  [
    'keeps what it appended after the checkpoint',
    'appendOnly',
    /neither repeats|earlier process|during a checkpoint/,
    inFormat((real, { files }) => ({
      open(text) {
        const [name = ''] = text.split(' ');
        return real.open(`${name} ${String(files.read(name)?.commands.length)}`);
      },
    })),
  ],
  [
    'deletes files before the checkpoint is recorded',
    'appendOnly',
    /later checkpoint is not recorded/,
    inFormat((real) => ({
      checkpoint(state) {
        const text = real.checkpoint(state);
        real.recorded(state.applied);
        return text;
      },
    })),
  ],
  [
    'deletes responses after the checkpoint',
    'inPlace',
    /^restart: .*during a checkpoint/,
    inFormat((real) => ({ recorded: () => real.recorded(Infinity) })),
  ],
  [
    'stores other responses than it returns',
    'inPlace',
    /neither repeats/,
    inFormat((real) => ({ append: (command, state) => real.append({ ...command, response: command.payload }, state) })),
  ],
  [
    'stores the position before the data',
    'inPlace',
    /^power loss: neither repeats/,
    inFormat((real) => ({
      append(command, state) {
        real.append(command, real.open(''));
        real.append(command, state);
      },
    })),
  ],
  [
    'opens only the oldest segment',
    'appendOnly',
    /before it is reported/,
    inFormat((real, { files }) => ({ open: (text) => real.open(text.replace(/\S+/, [...files.copy().keys()][0]!)) })),
  ],
  [
    'waits for an abandoned checkpoint',
    'inPlace',
    /abandoned/,
    inDurable((real) => {
      let last = 0;
      return {
        checkpoint(index) {
          if (index === last) throw new Error('this checkpoint has begun already');
          return real.checkpoint((last = index));
        },
      };
    }),
  ],
  [
    'keeps its files if they are ahead of a snapshot',
    'inPlace',
    /repeats an install|replaces its files/,
    ({ app, files }) => {
      const install = app.install.bind(app);
      const empty = { index: 0, term: 0, time: 0, read: async function* () {} };
      app.install = async (snapshot) =>
        (files.read('database')?.state.applied ?? 0) > (snapshot?.index ?? 0)
          ? app.durableState.open(empty)
          : install(snapshot);
    },
  ],
  [
    'exports its live state',
    'inPlace',
    /exports a state/,
    ({ app }) => {
      const snapshot = app.snapshot.bind(app);
      app.snapshot = () => ({ read: () => snapshot().read() });
    },
  ],
  [
    'ignores a failed read of a snapshot',
    'appendOnly',
    /installs a snapshot after a failed read/,
    ({ app }) => {
      const install = app.install.bind(app);
      app.install = (snapshot) => install(snapshot).catch(() => undefined);
    },
  ],
  [
    'remembers a failed open',
    'appendOnly',
    /again after a failed read/,
    inDurable((real) => {
      let opening: Promise<void> | undefined;
      return { open: (checkpoint) => (opening ??= Promise.resolve(real.open(checkpoint))) };
    }),
  ],
  [
    'starts empty without its files',
    'appendOnly',
    /notices/,
    inFormat((real, { files }) => ({
      open: (text) => (files.read(text.split(' ')[0]!) === undefined ? new SimState() : real.open(text)),
    })),
  ],
  [
    'throws a plain error for lost files',
    'inPlace',
    /notices lost/,
    inDurable((real) => ({
      open: (checkpoint) =>
        Promise.resolve(real.open(checkpoint)).catch((error: unknown) => {
          throw error instanceof CorruptionError ? new Error('ENOENT') : error;
        }),
    })),
  ],
  [
    'has a fixed id',
    'inPlace',
    /new id|another replica/,
    inDurable(({ applied }) => ({ applied: { ...applied!, position: () => ({ ...applied!.position(), id: 'a' }) } })),
  ],
  [
    'stores no term',
    'inPlace',
    /names the last/,
    inFormat((real) => ({ append: (command, state) => real.append({ ...command, term: 0 }, state) })),
  ],
];

function casesOf(kind: Kind, fault?: Fault): { title: string; run: () => Promise<void> }[] {
  return durableStateConformance(factoryOf(kind, fault)).flatMap((group) =>
    group.cases.map(({ title, run }) => ({ title: `${group.title}: ${title}`, run })),
  );
}

describe('the conformance suite for durable state', () => {
  for (const [what, kind, titles, fault] of FAULTS) {
    it(`fails an app that ${what}`, async () => {
      const cases = casesOf(kind, fault).filter(({ title }) => titles.test(title));
      expect(cases).not.to.have.length(0);
      const results = await Promise.allSettled(cases.map(({ run }) => run()));
      const passed = cases.filter((_, i) => results[i]?.status === 'fulfilled').map(({ title }) => title);
      expect(passed).to.deep.equal([]);
      // The fault must not break the app altogether.
      await Promise.any(
        casesOf(kind, fault)
          .filter(({ title }) => /^position/.test(title))
          .map(({ run }) => run()),
      );
    });
  }

  it('has a faulty app for each case', () => {
    const unproven = casesOf('inPlace').filter(({ title }) => !FAULTS.some(([, , titles]) => titles.test(title)));
    expect(unproven.map(({ title }) => title)).to.deep.equal([]);
  });
});
