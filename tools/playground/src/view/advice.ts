import type { Frame, NodeView } from '../model.js';

/** What keeps a free run from serving requests, or else what to try next. */
export function adviceFor({ nodes, cuts, requests }: Frame, isPaused: boolean): string {
  const voters = nodes.filter(({ membership }) => membership === 'voter');
  const isMajority = (some: readonly NodeView[]): boolean => 2 * some.length > voters.length;
  const isWiped = ({ actions }: NodeView): boolean => actions.includes('replace');
  const intact = voters.filter((node) => !isWiped(node));
  const running = intact.filter(({ status }) => status === 'running');
  const reachesMajority = (node: NodeView): boolean =>
    isMajority(running.filter(({ id }) => !cuts.some(({ from, to }) => from === node.id && to === id)));

  if (!isMajority(intact)) return 'The majority is lost, and Replace needs one. Go back on the timeline.';
  if (!isMajority(running)) return 'No majority is running. Restart or resume nodes.';
  if (!running.some(reachesMajority)) return 'No node reaches a majority. Heal the links.';
  if (isPaused) return 'Time is paused. Play or step to see what happens next.';
  if (!nodes.some((node) => node.role === 'leader' && node.status === 'running' && reachesMajority(node)))
    return 'No leader has a majority. Wait for an election.';
  if (requests.some(({ status }) => status === 'pending')) return 'The client is waiting for a response.';
  const wiped = nodes.find(isWiped);
  if (wiped !== undefined) return `${wiped.id} has lost its disk. Select it and press Replace, under More.`;
  if (running.length < voters.length || cuts.length > 0) return 'The leader has a majority. Try a read or a write.';
  return requests.some(({ kind, status }) => kind === 'write' && status === 'ok')
    ? 'Select the leader and kill it, then read the value.'
    : 'Write a value, then select the leader and kill it.';
}
