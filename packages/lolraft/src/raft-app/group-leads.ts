import { errorHook } from '@lolraft/app/internal';
import type { GroupId, Lead, RaftHost } from '@lolraft/raft-core';
import { checkLeadWork } from '@lolraft/raft-core/internal';
import type { CheckedOptions } from '../node/options.js';

/** What the work of `lead` gets on the node of a `RaftApp`. */
export interface GroupLead extends Lead {
  /** The group that this node leads: `main`, unless the node has the option `groups`. Each has its own tokens. */
  readonly group: string;
}

type Work = (lead: GroupLead) => unknown;

/** Returns the function that gives work to each group of a host, also to those that start later. */
export function groupLeads(
  host: RaftHost,
  { drill, onError, log }: Pick<CheckedOptions, 'drill' | 'onError' | 'log'>,
): (work: Work) => void {
  const all: Work[] = [];
  const give = (id: GroupId, work: Work): void => {
    const ofGroup = (lead: Lead): unknown => work({ ...lead, group: id });
    // The wrapper takes the name of `work`, because reports name the function.
    host.group(id).lead(Object.defineProperty(ofGroup, 'name', { value: work.name }));
  };
  host.events.on('groupChanged', ({ group, change }) => {
    if (change === 'started') for (const work of all) give(group, work);
  });
  const hook = errorHook(onError, log);
  host.events.on('leadFailed', ({ error, name, index }) => hook?.(error, { kind: 'lead', name, index }));
  return (work) => {
    checkLeadWork(work);
    if (drill === true) return;
    all.push(work);
    for (const { id, state } of host.listGroups()) if (state === 'running') give(id, work);
  };
}
