// Runs the conformance suite against a custom storage.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { storageConformance } from '@lolraft/raft-testkit';
import { JournalStorage } from './journal/storage.js';

const create = async () => {
  const folder = await mkdtemp(`${tmpdir()}/journal-`);
  return { open: () => JournalStorage.open(`${folder}/journal`), destroy: () => rm(folder, { recursive: true }) };
};
for (const { title, cases } of storageConformance({ create }))
  for (const each of cases) await each.run().then(() => console.log(`ok: ${title}: ${each.title}`));
