import { Writable } from 'node:stream';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { NodeMemory } from '../../../src/api/node-memory.js';
import { countedWriter } from '../../../src/api/etcd/gateway/unread-lines.js';

describe('JSON streams over HTTP/1 that are not read', () => {
  it('hold the budget until they are read, and are closed beyond it', () => {
    const memory = new NodeMemory(400_000);
    const reads: (() => void)[] = [];
    const outputs = Array.from({ length: 6 }, () => new Writable({ write: (_chunk, _code, done) => reads.push(done) }));
    // Four of them use up the three quarters that responses can get.
    for (const to of outputs) countedWriter(memory, { gone: new AbortController().signal }, to)('x'.repeat(75_000));
    expect(outputs.map(({ destroyed }) => destroyed)).to.deep.equal([false, false, false, false, true, true]);
    for (const read of reads) read();
    expect(memory.budget.free).to.equal(400_000);
  });
});
