import { readLog } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { pino } from 'pino';
import { textLog } from '../src/log/text-log.js';

describe('pino as the option log', () => {
  it("gets a node's lines with their levels, and as text", () => {
    const records: unknown[] = [];
    const logger = pino({ base: null, timestamp: false }, { write: (line) => void records.push(JSON.parse(line)) });
    const log = textLog(readLog(logger, (line) => expect.fail(line)));
    log.warn({}, '100%s');
    log.error({}, 'stopped');
    expect(records).to.deep.equal([
      { level: 40, msg: '100%s' },
      { level: 50, msg: 'stopped' },
    ]);
  });

  it('is refused if it was not called', () => {
    expect(() => readLog(pino, () => undefined)).to.throw(/^log must be .*pino\(\)/);
  });
});
