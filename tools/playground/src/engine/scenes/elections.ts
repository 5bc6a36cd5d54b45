import type { NodeState } from '../recording/state.js';
import { FOLLOWERS, type Loss, onlyCandidates, type Script } from './script.js';

export async function election(s: Script): Promise<void> {
  const { term, lastIndex } = s.node('n1');
  await s.step(
    `n1 leads term ${term}, and each of its heartbeats restarts the election timer of a follower.`,
    () => s.leads('n1') && s.isSending('n1', 'heartbeat'),
  );
  await s.do('pause', 'n1');
  await s.step(
    'n1 hangs, so the heartbeats stop and the timers run down.',
    () => s.node('n1').status === 'paused' && s.state.messages.length === 0,
  );
  const first = await firstFollower(s, 'preCandidate');
  const others = onlyCandidates(first);
  await s.step(
    `The timer of ${first} expires first, and it asks in a pre-vote whether the others would elect it.`,
    () => s.isSending(first, 'preVote'),
  );
  await s.step(
    `A majority would, so ${first} begins term ${term + 1}, votes for itself and requests votes.`,
    () => s.node(first).term === term + 1 && s.isSending(first, 'vote'),
    others,
  );
  await s.step(`Each node has one vote in a term, and the three running followers give theirs to ${first}.`, () =>
    s.every(FOLLOWERS, ({ votedFor }) => votedFor === first),
  );
  await s.step(
    `With three of five votes, ${first} is the leader and appends a no-op entry of its term.`,
    () => s.leads(first) && s.node(first).log.at(-1)?.kind === 'noop',
  );
  await s.step('A majority has stored that entry, so it is committed.', () => s.node(first).commit > lastIndex);
  await s.do('resume', 'n1');
  await s.step(
    'n1 resumes, sees the higher term, and catches up as a follower.',
    () => s.node('n1').role === 'follower' && s.node('n1').commit > lastIndex,
  );
}

export async function splitVote(s: Script): Promise<void> {
  const term = s.node('n1').term + 1;
  const rivals = ['n2', 'n5'];
  const others = onlyCandidates(...rivals);
  await s.cut(['n2'], ['n5']);
  await s.step('n1 leads, and the link between n2 and n5 is cut.', () => s.leads('n1') && s.state.cuts.length === 2);
  await s.do('kill', 'n1');
  await s.step(
    'n1 crashes, and a new leader needs the votes of three of the other four.',
    () => s.node('n1').status === 'down' && s.state.messages.length === 0,
    onlyCandidates(),
  );
  await s.do('timeout', ...rivals);
  await s.step(
    'The timers of n2 and n5 expire together, and neither sees the pre-vote of the other.',
    () => s.every(rivals, ({ role }) => role === 'preCandidate'),
    others,
  );
  const crossing: Loss = (message) =>
    others(message) || (message.kind === 'vote' && ['n2 n4', 'n5 n3'].includes(`${message.from} ${message.to}`));
  await s.step(
    `n2 and n5 both become candidates in term ${term}, and each votes for itself.`,
    () => s.every(rivals, (node) => node.role === 'candidate' && node.term === term && node.votedFor === node.id),
    crossing,
  );
  await s.step(
    'Some requests are lost, so n3 votes for n2, and n4 votes for n5.',
    () => s.node('n3').votedFor === 'n2' && s.node('n4').votedFor === 'n5',
    crossing,
  );
  await s.step(`n2 and n5 have two votes each, and no node may vote twice, so term ${term} has no leader.`, () =>
    s.every(rivals, (node) => node.term === term && node.votes.length === 2),
  );
  await s.act({ type: 'healAll' });
  const first = await firstFollower(s, 'preCandidate');
  await s.step(`The link heals, and since timeouts are random, ${first} tries again before the others.`, () =>
    s.every(FOLLOWERS, ({ id, role }) => (role === 'preCandidate') === (id === first)),
  );
  await s.step(
    `${first} wins term ${term + 1}, so the split vote has cost only time.`,
    () => s.leads(first) && s.every(FOLLOWERS, (node) => node.term === term + 1),
    onlyCandidates(first),
  );
}

/** Waits until one of n1's followers has the role, and returns it. */
async function firstFollower(s: Script, role: NodeState['role']): Promise<string> {
  const find = (): string | undefined => FOLLOWERS.find((id) => s.node(id).role === role);
  await s.until(`a node is ${role}`, () => find() !== undefined);
  return find() as string;
}
