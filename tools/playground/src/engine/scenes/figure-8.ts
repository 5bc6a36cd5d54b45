import { type Loss, MEMBERS, onlyCandidates, type Script } from './script.js';

/** Raft §5.4.2. n1 to n5 are S1 to S5 of the figure. The no-op of n5 is the entry that competes with the write. */
export async function figure8(s: Script): Promise<void> {
  const { term, lastIndex } = s.node('n1');
  const index = lastIndex + 1;
  const majority = ['n1', 'n2', 'n3'];
  const termAt = (id: string, at: number): number | undefined =>
    s.node(id).log.find((entry) => entry.index === at)?.term;
  const appendsTo =
    (...nodes: string[]): Loss =>
    ({ kind, to }) =>
      kind === 'append' && nodes.includes(to);
  const isAcknowledgedBy = (node: string): boolean =>
    s.node('n1').peers.some(({ id, match }) => id === node && match >= index);

  await s.step(
    `n1 leads term ${term}, and all five logs are equal.`,
    () => s.leads('n1') && s.every(MEMBERS, (node) => node.lastIndex === lastIndex),
  );
  await s.act({ type: 'write', value: 2, node: 'n1' });
  await s.step(
    `n1 appends x = 2 as entry ${index}, which reaches only n2.`,
    () => s.isWriteOn(2, ['n1', 'n2']) && isAcknowledgedBy('n2'),
    appendsTo('n3', 'n4', 'n5'),
  );

  await s.do('kill', 'n1');
  await s.step(
    `n1 crashes, and n5 wins term ${term + 1} with the votes of n3 and n4.`,
    () => s.leads('n5') && s.every(['n3', 'n4'], (node) => node.votedFor === 'n5' && node.term === term + 1),
    onlyCandidates('n5'),
  );
  // One network delay is more than the disk takes to store the entry.
  await s.until('n5 has stored its entry', () => !s.isSending('n5', 'heartbeat'), appendsTo(...MEMBERS));
  await s.do('kill', 'n5');
  await s.step(`n5 stores a different entry ${index}, and crashes before any other node receives it.`, () =>
    s.every(MEMBERS, ({ id }) => (termAt(id, index) === term + 1) === (id === 'n5')),
  );

  await s.do('restart', 'n1');
  await s.step(
    `n1 restarts, wins term ${term + 2}, and appends a no-op as entry ${index + 1}.`,
    () => s.leads('n1') && termAt('n1', index + 1) === term + 2,
    onlyCandidates('n1'),
  );
  await s.step('n1 copies x = 2 to n3, so a majority has it.', () => s.isWriteOn(2, majority), appendsTo('n4'));
  await s.step(
    `n1 knows that, but may commit an entry of an old term only once a majority has one of term ${term + 2} too.`,
    () => isAcknowledgedBy('n2') && isAcknowledgedBy('n3') && s.every(MEMBERS, ({ commit }) => commit < index),
    appendsTo('n4'),
  );

  await s.drop(appendsTo('n3', 'n4'));
  await s.do('kill', 'n1');
  await s.do('restart', 'n5');
  await s.step(
    'n1 crashes first, and n5 returns and wins, because its last entry has a higher term than those of n3 and n4.',
    () => s.leads('n5') && s.isWriteOn(2, majority) && s.every(['n3', 'n4'], ({ log }) => log.at(-1)?.term === term),
    onlyCandidates('n5'),
  );
  await s.step('n5 overwrites x = 2 on n2 and n3, so committing it would have lost an acknowledged write.', () =>
    s.every(['n2', 'n3'], ({ id }) => termAt(id, index) === term + 1),
  );
  await s.step(
    `n5 gets an entry of its own term to a majority, and only that commits its older entry ${index} for good.`,
    () => s.node('n5').commit > index && termAt('n5', index + 1) === s.node('n5').term,
  );
  await s.do('restart', 'n1');
  await s.step(
    'n1 restarts and loses the last copy of x = 2, and x is still 1 on every node.',
    () => s.isWriteOn(2, []) && s.every(MEMBERS, ({ value, commit }) => value === 1 && commit > index),
  );
}
