import { describeKill } from '@lolraft/tool-storage-testkit/suites';
import { SUBJECT } from './support/subject.js';

describeKill(SUBJECT, isAhead);

/** Whether a state is the acknowledged one, except for hard states of the next write, which are written first. */
function isAhead(found: string, acknowledged: string, next: string | undefined): boolean {
  const [ours, theirs] = [parse(acknowledged), parse(next ?? acknowledged)];
  return [...parse(found)].every(([group, { hardState, rest }]) => {
    const before = ours.get(group);
    return rest === before?.rest && [before.hardState, theirs.get(group)?.hardState].includes(hardState);
  });
}

function parse(state: string): Map<string, { hardState: string; rest: string }> {
  return new Map(
    state.split('\n').map((line) => {
      const [group = '', term, vote, ...rest] = line.split(' ');
      return [group, { hardState: `${term} ${vote}`, rest: rest.join(' ') }];
    }),
  );
}
