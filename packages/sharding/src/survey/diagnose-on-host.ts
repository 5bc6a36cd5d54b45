// The rules that are about the host that serves the page.
import {
  asStated,
  byHand,
  errorOf,
  phaseOf,
  startingProblem,
  type Problem,
  unknownOf,
  warningOf,
  withoutNote,
} from '@lolraft/raft-client/internal';
import { MethodNotFoundError } from '@lolraft/raft-core';
import { downHosts } from './diagnose.js';
import type { ServiceHealth } from './health.js';

const MAYBE_PARTITIONED = 'this host may be the one that is cut off: check the others before you recover anything';
export const NO_MAP = unknownOf('noMap', 'this host has no shard map yet', byHand('if that lasts, read its log'));
const INFERRED_MAP = unknownOf(
  'noMap',
  'the directory has not confirmed the shard map',
  byHand('check that this host reaches the hosts of the directory'),
);

/** The problems of `raftctl status`, without keys, and with what this host cannot know. */
export function diagnoseOnHost(problems: readonly Problem[], health: ServiceHealth): Problem[] {
  const detail = downHosts(health).length > 0 ? MAYBE_PARTITIONED : undefined;
  return [
    ...problems.map((each) => withoutNote(each.kind === 'noMajority' ? { ...each, detail } : each)),
    ...(health.map.isInferred === true ? [INFERRED_MAP] : []),
  ];
}

/** @param obstacle Why the app refuses the conversion to shards. A restart with shards is then the wrong advice. */
export function diagnoseWithoutMap(ofMembers: readonly Problem[], obstacle: string | undefined): Problem[] {
  if (obstacle !== undefined)
    return [
      errorOf('conversion', obstacle, asStated(obstacle)),
      ...ofMembers.filter(({ kind }) => kind !== 'conversion'),
      NO_MAP,
    ];
  return [...ofMembers, NO_MAP];
}

/** For a member of the first group that has not given its report. */
export function memberProblem(id: string, self: string, error: Error): Problem {
  const restart = 'restart it with shards (in kvs: --shards), while all other hosts are up';
  if (error instanceof MethodNotFoundError)
    return warningOf('conversion', `${id} still runs without shards`, byHand(restart), { subject: id });
  if (id === self) return ownAddressProblem(id, error.message);
  if (phaseOf({ error }) === 'starting') return startingProblem(id);
  return errorOf('down', `${id} is down`, byHand('start it, or check the network'), {
    subject: id,
    detail: error.message,
  });
}

/** For the host that serves the page: it runs, whatever a call to its address says. */
export function ownAddressProblem(id: string, failure: string): Problem {
  const advice = byHand('check its address, its certificate and its CA');
  return errorOf('ownAddress', `${id} runs, but cannot reach its own address`, advice, {
    subject: id,
    detail: failure,
  });
}
