import { Events, groupId, type HostEvents, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { logWarnings } from '../src/node/log-warnings.js';

const group = groupId('main');

describe('the log of a node', () => {
  for (const what of ['read', 'fetch'] as const)
    it(`reports only the installed snapshot that follows a failed ${what}`, () => {
      const events = new Events<HostEvents>();
      const lines: string[] = [];
      const stop = logWarnings({ id: nodeId('n1'), events }, {}, (line) => lines.push(line));
      const install = (index: number) => events.emit('snapshotInstalled', { group, index, size: 1, milliseconds: 1 });
      install(1);
      events.emit('snapshotFailed', { group, what, error: new Error('injected') });
      install(2);
      install(3);
      stop();
      expect(lines).to.deep.equal([
        `a snapshot failed (${what}), and is tried again if needed: injected`,
        'snapshot installed: the node has the state of entry 2',
      ]);
    });
});
