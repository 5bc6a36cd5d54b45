import { scalars } from '@lolraft/proto-kit/internal';
import type { FailedCheck, HostCondition, LastMigration } from '@lolraft/raft-core/internal';
import { measured } from '../protobuf/check.js';
import type { proto } from '../protobuf/generated.js';
import { cutText } from '../protobuf/text.js';
import { MAX_FAILURE_BYTES, MAX_PEERS, MAX_PROBLEMS } from './limits.js';

type Fields = Pick<proto.NodeStatus.$Properties, keyof HostCondition>;

/** @limit Bytes of the text of a failed check. */
const MAX_PROBLEM_BYTES = 8_192;

const cutName = (name: string): string => cutText(name, MAX_FAILURE_BYTES);

function cutMigration({ name, state }: LastMigration): LastMigration {
  return { name: cutName(name), state: cutName(state) };
}

export function conditionToProto(condition: HostCondition): Fields {
  const { problems = [], date, backup, ready, lastMigration, groupCount } = condition;
  return {
    problems: problems.slice(0, MAX_PROBLEMS).map(({ name, text, kind = '', severity, peers = [] }) => ({
      name: cutName(name),
      text: cutText(text, MAX_PROBLEM_BYTES),
      kind: cutName(kind),
      failing: severity === undefined ? null : severity === 'error',
      peers: peers.slice(0, MAX_PEERS).map(cutName),
    })),
    date: date ?? null,
    backup: backup ?? null,
    ready: ready ?? null,
    lastMigration: lastMigration ? cutMigration(lastMigration) : null,
    groupCount: groupCount ?? null,
  };
}

/** @throws {ProtocolError} */
export function conditionFromProto(fields: Fields): HostCondition {
  const { problems: sent, date, backup, ready, lastMigration, groupCount } = fields;
  const problems = (sent ?? []).slice(0, MAX_PROBLEMS).map(checkFromProto);
  const { age, groupsAge, savesGroups } = backup ?? {};
  return {
    ...(problems.length > 0 && { problems }),
    ...(typeof date === 'number' && Number.isFinite(date) && { date }),
    ...(backup && {
      backup: {
        ...(typeof age === 'number' && { age: measured('the age of the backup', age) }),
        ...(typeof groupsAge === 'number' && { groupsAge: measured("the age of the groups' backups", groupsAge) }),
        ...(savesGroups === true && { savesGroups }),
      },
    }),
    ...(typeof ready === 'boolean' && { ready }),
    ...(lastMigration && { lastMigration: cutMigration(scalars(lastMigration)) }),
    ...(typeof groupCount === 'number' && { groupCount }),
  };
}

function checkFromProto(m: proto.HostProblem.$Properties): FailedCheck {
  const { name, text, kind } = scalars(m);
  const peers = (m.peers ?? []).slice(0, MAX_PEERS).map(cutName);
  return {
    name: cutName(name),
    text: cutText(text, MAX_PROBLEM_BYTES),
    ...(kind !== '' && { kind: cutName(kind) }),
    ...(typeof m.failing === 'boolean' && { severity: m.failing ? 'error' : 'warning' }),
    ...(peers.length > 0 && { peers }),
  };
}
