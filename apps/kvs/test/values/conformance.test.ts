import { rmSync } from 'node:fs';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { durableStateConformance } from '@lolraft/raft-testkit';
import { describe, it } from 'mocha';
import { compact, put } from '../support/requests.js';
import { bytesOf, Replica } from './support.js';

const groups = durableStateConformance({
  create() {
    const replica = new Replica();
    return {
      open: () => replica.kill(),
      close: () => replica.durable.close(),
      loseFiles: () => rmSync(replica.folder, { recursive: true }),
      destroy: () => replica[Symbol.dispose](),
    };
  },
  command: (n) => encodeCommand(n % 7 === 0 ? compact(n - n / 7) : put(`k${n % 3}`, `${n}`.repeat(1500), true)),
  readState: (app) => bytesOf(app.snapshot?.()),
});

for (const { title, cases } of groups)
  describe(`the files of kvs as a durable state: ${title}`, () => {
    for (const one of cases) it(one.title, one.run).timeout(one.timeout);
  });
