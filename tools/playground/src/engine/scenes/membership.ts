import { MEMBERS, type Script } from './script.js';

export async function membership(s: Script): Promise<void> {
  const voters = (): number => s.state.nodes.filter((node) => node.membership === 'voter').length;
  const isJoint = (): boolean => s.node('n1').log.at(-1)?.text.startsWith('joint') === true;
  await s.step('n1 leads five voters, so a majority is three.', () => s.leads('n1') && voters() === MEMBERS.length);
  const add = await s.request({ type: 'add', node: 'n6' });
  await s.step(
    'n6 is added with an empty log, at first as a learner, which has no vote.',
    () => s.node('n6').membership === 'learner' && s.node('n6').lastIndex === 0,
  );
  await s.step(
    'n6 copies the log, and no commit has to wait for it.',
    () => s.node('n6').membership === 'learner' && s.node('n6').value === 1,
  );
  await s.step(
    'n1 appends a joint configuration, which needs a majority of the old five and of the new six.',
    () => isJoint() && voters() === 6,
  );
  await s.step(
    'Once that is committed, n1 appends the new configuration alone.',
    () => !isJoint() && s.node('n1').commit === s.node('n1').lastIndex - 1,
  );
  await s.step('n6 is now one of six voters, and a majority is four.', () => add().status === 'ok' && voters() === 6);
  const remove = await s.request({ type: 'remove', node: 'n3' });
  await s.step('The removal of n3 also begins with a joint configuration.', isJoint);
  await s.step(
    'n3 learns of its removal and stops, which leaves five voters.',
    () => remove().status === 'ok' && s.node('n3').status === 'stopped' && voters() === 5,
  );
}
