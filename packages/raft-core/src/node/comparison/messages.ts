import { withReason } from '../../model/reason.js';

const CAUSES =
  'Check that all nodes run the same code, and that commands use no clock, random numbers, outside state or deep ' +
  'recursion. For a declared app, check previous too, or with a log of changes only the disks and the builds of ' +
  'SQLite.';
const REPLAY_ADVICE = withReason(
  'If the code has changed, start the previous code again: a logged command must keep its behaviour. ' +
    'Commands must use no clock or random numbers. During development, delete the data folder instead',
  'REPLAY_DIFFERS',
);

export const DECIDE = withReason(
  'Only if the alarm stays with the code that wrote the log, keep the state of the leader: other results are lost',
  'DIVERGED',
);
export const RECOMPUTED = 'its state was kept, but a replay has computed it anew. Its last results may have changed.';
export const SERVES = 'Nothing is overwritten, and it goes on serving.';
export const DISPUTED = `the replicas differ, and no majority agrees. ${SERVES} A failover changes results. ${CAUSES}`;
export const CONTESTED = `other voters differ from this leader, whose results the clients have. ${SERVES} ${CAUSES}`;
export const REPAIRS = 'It serves no calls until it is repaired.';
export const WAITS = 'No majority confirms which state is right, so it serves no calls, and its log grows.';

/** The advice for a replica with an unapplied entry. The present leader may lack that entry too. */
export const DECIDE_UNAPPLIED = withReason(
  'Start each member that is down. If the alarm stays, keep a member that has applied the entry: ' +
    'keeping this one loses it',
  'DIVERGED',
);
export const UNTIL_KEPT = 'It serves no calls until it is repaired or kept.';

export function unapplied(index: number): string {
  return `its replica could not apply entry ${index} as the leader had run it, so it may lack an acknowledged write.`;
}

export function snapshotDifference(index: number, mark: number, hasMajority: boolean): string {
  const what = hasMajority ? "its snapshot differs from the majority's" : 'the snapshots of the replicas differ';
  return (
    `${what}, between index ${index} and ${mark}. ${SERVES} Check that all nodes have applied each command with the ` +
    'same code, and that commands use no clock, random numbers or outside state. If snapshot() can give unequal ' +
    'bytes for equal states, this alarm may be false: give the app a comparison.state that does not, or switch ' +
    'this scan off with comparison: { snapshots: false }.'
  );
}

/** @param reference what the replica differs from; undefined for its own log. */
export function difference(isState: boolean, index: number, mark: number, reference: string | undefined): string {
  const what = isState ? 'another state' : 'other results';
  const range = `between index ${index} and ${mark}`;
  if (reference === undefined)
    return `the replay of its log gives ${what} than the log records, ${range}. ${REPLAY_ADVICE}.`;
  return `its replica has ${what} than the ${reference}, ${range}. ${CAUSES}`;
}
