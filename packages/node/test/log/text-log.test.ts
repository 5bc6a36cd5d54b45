import { Events, groupId, type HostEvents, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { logHost } from '../../src/log/log-host.js';
import { textLog } from '../../src/log/text-log.js';

const group = groupId('main');

function logged() {
  const events = new Events<HostEvents>();
  const lines: string[] = [];
  logHost(
    { events },
    textLog((line) => lines.push(line), group),
  );
  return { events, lines };
}

describe('the text log of a node', () => {
  for (const what of ['read', 'fetch'] as const)
    it(`reports only the installed snapshot that follows a failed ${what}`, () => {
      const { events, lines } = logged();
      const install = (index: number) => events.emit('snapshotInstalled', { group, index, size: 1, milliseconds: 1 });
      install(1);
      events.emit('snapshotFailed', { group, what, error: new Error('injected') });
      install(2);
      install(3);
      expect(lines).to.deep.equal([
        `a snapshot failed, and is tried again if needed (what: ${what}): injected`,
        'snapshot installed (index: 2, size: 1)',
      ]);
    });

  it('prints that a peer does not listen only if that lasts', () => {
    const { events, lines } = logged();
    try {
      const counts = [0, 9_000, 11_000, 12_000].map((now) => {
        performance.now = () => now;
        events.emit('connectionRefused', {
          remote: 'ws://a',
          reason: 'no',
          kind: 'CONNECTION_REFUSED',
          dialled: nodeId('n2'),
        });
        return lines.length;
      });
      expect(counts).to.deep.equal([0, 0, 1, 1]);
    } finally {
      Reflect.deleteProperty(performance, 'now');
    }
  });

  it('prints a repeated refusal once, as one line without a password', () => {
    const { events, lines } = logged();
    for (let i = 0; i < 3; i++)
      events.emit('connectionRefused', { remote: `ws://me:secret@a:${i}`, reason: 'one\ntwo' });
    expect(lines).to.have.length(1);
    expect(lines[0])
      .to.match(/^connection refused .*: one\\u\{a\}two$/)
      .and.not.include('secret');
  });
});
