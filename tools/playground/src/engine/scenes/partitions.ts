import { MEMBERS, onlyCandidates, type Script } from './script.js';

export async function partition(s: Script): Promise<void> {
  const minority = ['n1', 'n2'];
  const majority = ['n3', 'n4', 'n5'];
  const { commit } = s.node('n1');
  const others = onlyCandidates(...minority, 'n4');
  await s.step(
    'n1 leads, and all five nodes have x = 1.',
    () => s.leads('n1') && s.every(MEMBERS, ({ value }) => value === 1),
  );
  await s.cut(minority, majority);
  await s.step('A partition separates n1 and n2 from the other three.', () => s.state.cuts.length === 12);
  const write = await s.request({ type: 'write', value: 2, node: 'n1' });
  await s.step('A client writes x = 2 at n1, which appends it to its log.', () => s.isWriteOn(2, ['n1']));
  await s.step(
    'Only n2 receives the entry, and two of five nodes cannot commit it.',
    () => s.isWriteOn(2, minority) && s.node('n1').commit === commit,
  );
  await s.step(
    'n1 steps down for lack of a majority, and the client learns that the outcome of its write is unknown.',
    () => !s.leads('n1') && write().status === 'unknown',
    others,
  );
  await s.step('The other three are a majority, and have elected n4.', () => s.leads('n4'), others);
  await s.write(3, 'n4');
  await s.step(
    'n4 commits x = 3, while x = 2 is still in the logs of n1 and n2.',
    () => s.every(majority, ({ value }) => value === 3) && s.isWriteOn(2, minority),
  );
  await s.act({ type: 'healAll' });
  await s.step(
    'The partition heals, and n4 begins to overwrite x = 2, which no node has applied.',
    () => !s.isWriteOn(2, minority) && s.every(MEMBERS, ({ value }) => value !== 2),
  );
  await s.step(
    'All five nodes have the same log again, and x = 3.',
    () => s.isWriteOn(2, []) && s.every(MEMBERS, (node) => node.value === 3 && node.commit === s.node('n4').lastIndex),
  );
}

export async function staleRead(s: Script): Promise<void> {
  await s.step(
    'n1 leads, and all five nodes have x = 1.',
    () => s.leads('n1') && s.every(MEMBERS, ({ value }) => value === 1),
  );
  const first = await s.request({ type: 'read', node: 'n1' });
  await s.until('the read is sent', () => s.isSending('client', 'client'));
  await s.step(
    'Before n1 responds to a read, it sends heartbeats to confirm that it still leads.',
    () => !s.isSending('client', 'client') && s.isSending('n1', 'heartbeat') && first().status === 'pending',
  );
  await s.step('A majority has confirmed it, so the read returns x = 1.', () => first().result === 'x = 1');
  await s.do('pause', 'n1');
  await s.do('isolate', 'n1');
  await s.step('n1 hangs and loses its links, and the others elect n3.', () => s.leads('n3'), onlyCandidates('n3'));
  await s.write(2, 'n3');
  await s.step(
    'n3 commits x = 2, while n1 still has x = 1 and the role of a leader.',
    () => s.node('n3').value === 2 && s.node('n1').value === 1 && s.leads('n1'),
  );
  const second = await s.request({ type: 'read', node: 'n1' });
  await s.until('the read is sent', () => s.isSending('client', 'client'));
  await s.until('the read arrives', () => !s.isSending('client', 'client'));
  await s.do('resume', 'n1');
  await s.step(
    'n1 resumes and receives a read, which has to wait for a majority again.',
    () => s.leads('n1') && s.node('n1').status === 'running' && second().status === 'pending',
  );
  await s.step(
    'No majority responds, so n1 steps down without returning its stale value.',
    () => !s.leads('n1') && s.node('n1').value === 1 && second().status === 'pending',
  );
  await s.do('reconnect', 'n1');
  await s.step(
    'The links heal, n1 catches up, and the client’s retry returns x = 2.',
    () => second().result === 'x = 2' && s.node('n1').value === 2,
  );
}
