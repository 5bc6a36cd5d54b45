import type { Script } from './script.js';

export async function snapshot(s: Script): Promise<void> {
  const { lastIndex } = s.node('n5');
  await s.do('kill', 'n5');
  await s.step(
    `n5 is down, and its log ends at entry ${lastIndex}.`,
    () => s.node('n5').status === 'down' && s.node('n5').lastIndex === lastIndex,
  );
  for (const value of [2, 3, 4, 5]) await s.write(value, 'n1');
  const index = lastIndex + 4;
  await s.step('The others commit four more writes.', () =>
    s.every(['n1', 'n2', 'n3', 'n4'], ({ commit }) => commit === index),
  );
  await s.do('snapshot', 'n1');
  await s.step(
    `n1 saves its state, x = 5, as a snapshot, and deletes its log up to entry ${index}.`,
    () => s.node('n1').snapshot?.index === index && s.node('n1').log.length === 0,
  );
  await s.do('restart', 'n5');
  await s.step('n5 restarts and needs entries that n1 no longer has, so n1 offers the snapshot.', () =>
    s.isSending('n1', 'snapshot'),
  );
  await s.step('n5 fetches the snapshot from n1.', () =>
    s.state.messages.some(({ kind, isResponse, to }) => kind === 'snapshot' && isResponse && to === 'n5'),
  );
  await s.step(
    'n5 installs it, and has x = 5 without having seen the four writes.',
    () => s.node('n5').value === 5 && s.node('n5').snapshot?.index === index && s.node('n5').log.length === 0,
  );
  await s.write(6, 'n1');
  await s.step(
    'The next write, x = 6, reaches n5 through the log again.',
    () => s.node('n5').value === 6 && s.node('n5').log.length === 1,
  );
}
