import { groupId, type StoredGroup } from '@lolraft/raft-core';
import { copyBytes, MAX_NOTES_BYTES } from '@lolraft/raft-core/internal';
import { check, equal, sameBytes } from '../../checks.js';
import { testCase, type ConformanceGroup } from '../../case.js';
import { entries, bootstrapWrite, GROUP } from '../samples.js';
import type { StorageFactory } from '../suite.js';
import { Trial } from '../trial.js';

const NOTES = Uint8Array.from({ length: MAX_NOTES_BYTES }, (_, i) => i % 251);

async function stored(trial: Trial, id = GROUP): Promise<StoredGroup | undefined> {
  return (await trial.store.load()).groups.find(({ group }) => group === id);
}

/**
 * Metadata that a storage with `capabilities.remembers` must keep: notes, commit index and open count. Other storages
 * may drop it.
 */
export function metadataCases(factory: StorageFactory): ConformanceGroup {
  const trial = (title: string, body: (trial: Trial, remembers: boolean) => Promise<void>) =>
    testCase(title, () =>
      Trial.run(factory, async (trial) => {
        await trial.write(bootstrapWrite());
        await body(trial, trial.store.capabilities.remembers === true);
      }),
    );
  return {
    title: 'remembering',
    cases: [
      trial('notes are kept as they were written last, through every other write', async (trial, remembers) => {
        const input = copyBytes(NOTES);
        await trial.store.write([{ group: GROUP, notes: input }]);
        input.fill(0);
        await trial.store.write([
          { group: GROUP, hardState: { term: 1, votedFor: undefined }, entries: [entries(1, 3)] },
        ]);
        const reopens = trial.store.capabilities.durable;
        if (reopens) await trial.store.close();
        if (reopens) trial.store = await trial.fixture.open();
        const { notes } = (await stored(trial)) ?? {};
        check(!remembers || (notes !== undefined && sameBytes(notes, NOTES)), 'the notes differ from those written');
        await trial.store.write([{ group: GROUP, notes: Uint8Array.of(7) }]);
        if (remembers) equal((await stored(trial))?.notes?.length, 1, 'shorter notes');
      }),

      trial('notes from the first write of a group are kept', async (trial, remembers) => {
        const other = groupId('other');
        await trial.store.write([{ ...bootstrapWrite(other), notes: NOTES }]);
        const reopens = trial.store.capabilities.durable;
        if (reopens) await trial.store.close();
        if (reopens) trial.store = await trial.fixture.open();
        const { notes } = (await stored(trial, other)) ?? {};
        check(!remembers || (notes !== undefined && sameBytes(notes, NOTES)), 'the notes are lost');
      }),

      trial('notes of the store itself are kept without any group, if it has writeNotes', async (trial) => {
        if (trial.store.writeNotes === undefined) return;
        equal((await trial.store.load()).notes?.length, undefined, 'the notes of a new store');
        await trial.store.writeNotes(Uint8Array.of(7));
        const input = copyBytes(NOTES);
        await trial.store.writeNotes(input);
        input.fill(0);
        await trial.removeGroup(GROUP);
        if (trial.store.capabilities.durable) {
          await trial.store.close();
          trial.store = await trial.fixture.open();
        }
        const { notes } = await trial.store.load();
        check(notes !== undefined && sameBytes(notes, NOTES), 'the notes differ from those written');
      }),

      trial('a removed group leaves no notes to the next one of its name', async (trial) => {
        await trial.store.write([{ group: GROUP, notes: NOTES }]);
        await trial.removeGroup(GROUP);
        await trial.write(bootstrapWrite(), bootstrapWrite(groupId('other')));
        await trial.verify();
      }),

      trial('a stored commit index survives close and protects its entries', async (trial, remembers) => {
        const hardState = { term: 1, votedFor: undefined };
        await trial.store.write([{ group: GROUP, hardState, entries: [entries(1, 5)] }]);
        trial.store.noteCommit?.(GROUP, 4);
        if (trial.store.capabilities.durable) {
          await trial.store.close();
          trial.store = await trial.fixture.open();
        }
        if (!remembers) return;
        equal((await stored(trial))?.commitIndex, 4, 'the commit index');
        const refused = await trial.store.write([{ group: GROUP, truncateFrom: 4 }]).then(
          () => false,
          () => true,
        );
        check(refused, 'committed entries were removed');
        await trial.store.write([{ group: GROUP, truncateFrom: 5 }]);
        equal((await stored(trial))?.lastIndex, 4, 'the last entry');
      }),

      trial('each opening has a larger number than the one before', async (trial, remembers) => {
        const { opened: first, openedInMemory } = await trial.store.load();
        check(!remembers || first !== undefined, 'openings are not counted');
        const isIgnored = !remembers && first === openedInMemory;
        if (isIgnored || first === undefined || !trial.store.capabilities.durable) return;
        await trial.store.close();
        trial.store = await trial.fixture.open();
        check(((await trial.store.load()).opened ?? 0) > first, 'the number has not grown');
      }),
    ],
  };
}
