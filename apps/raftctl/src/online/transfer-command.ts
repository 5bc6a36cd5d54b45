import { EXIT } from '@lolraft/cli';
import { memberId, resolveMember } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';

async function transfer(call: OnlineCall, target: string | undefined): Promise<number> {
  const named = target === undefined ? undefined : memberId(target);
  const before = await call.client.status();
  const to = named && resolveMember(before.membership.members, named);
  // A leader of 0.3.0 refuses a transfer to itself.
  const isLeader = to !== undefined && before.leader === to;
  const { leader, term } = isLeader ? { leader: to, term: before.term } : await call.client.transferLeadership(to);
  call.show(
    () => `${leader} leads term ${term}`,
    () => ({ leader, term }),
  );
  return EXIT.ok;
}

export function transferCommand(calls: Calls): Command {
  return new Command('transfer')
    .description('make another voter the leader')
    .argument('[id]', 'the new leader (default: the voter that is best prepared)')
    .action(calls.online(transfer));
}
