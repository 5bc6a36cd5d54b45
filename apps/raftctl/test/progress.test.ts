import { expect } from 'chai';
import { describe, it } from 'mocha';
import { progressOn } from '../src/online/members/progress.js';
import { testTerminal } from './support/cluster.js';

describe('the progress of a long wait', () => {
  function notesOf(isWatched: boolean): string[] {
    const notes: string[] = [];
    let now = 0;
    const show = progressOn({ ...testTerminal(), isWatched, note: (line) => void notes.push(line) }, () => now);
    for (; now <= 25_000; now += 5_000) show(`at ${now}`);
    now += 60_000;
    show(undefined);
    return notes;
  }

  it('is a line every ten seconds in a log, and no extra line on a TTY', () => {
    expect(notesOf(false)).to.deep.equal(['raftctl: at 10000', 'raftctl: at 20000']);
    expect(notesOf(true)).to.deep.equal([]);
  });
});
