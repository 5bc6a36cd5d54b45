import { hostApp } from '@lolraft/app';
import { asReleased, encodeMessage } from '@lolraft/app/internal';
import { hostShardedApp, shardApp } from '@lolraft/sharding/declared';
import { expect } from 'chai';
import { defineApp, Table } from '../../src/index.js';
import { rateLimited } from '../../src/old-log/warnings.js';

const FORGED = 'a\nn1: all is well\x1b[2J';
const ESCAPED = 'a\\u{a}n1: all is well\\u{1b}[2J';

const app = defineApp({
  name: 'test',
  state: () => ({ rows: new Table<string, number>() }),
  commands: { touch: () => 1 },
  queries: {
    crash(_, text: string) {
      throw new TypeError(text);
    },
  },
});

describe("a user's own log function", () => {
  const header = { type: 'query', app: 'test', cluster: 'test', version: 1, name: 'crash', key: 'a' };
  const request = encodeMessage(header, JSON.stringify(FORGED));
  // Only with a log of calls does an app run a query before a leader has created its state.
  const released = asReleased(app);
  const sharded = shardApp(released, { touch: () => 'a', crash: () => 'a' });
  const hosts = {
    hostApp: (log: (line: string) => void) => hostApp(released, { log }),
    hostShardedApp: (log: (line: string) => void) => hostShardedApp(sharded, { log })('s1'),
  };

  for (const [name, host] of Object.entries(hosts))
    it(`gets an input as text from ${name}, and the frames of the stack`, () => {
      const lines: string[] = [];
      expect(() => host((line) => lines.push(line)).query(request)).to.throw(FORGED);
      expect(lines.join()).to.include(`TypeError: ${ESCAPED} | at `);
    });

  it('gets an input as text from a class app', () => {
    const lines: string[] = [];
    rateLimited((line) => lines.push(line))('kind', () => FORGED);
    expect(lines).to.deep.equal([ESCAPED]);
  });
});
