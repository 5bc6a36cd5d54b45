import { readFile } from 'node:fs/promises';
import { EXIT, LocalFileError, runToExit } from '@lolraft/cli';
import { decodeText } from '@lolraft/cli/internal';
import { type Configuration, InvalidArgumentError } from '@lolraft/raft-core';
import { goalOf } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../../command.js';
import { changeText } from '../../membership/change-text.js';
import { configurationOf } from '../../membership/configuration.js';
import { type DeclaredMembership, parseDeclared } from '../../membership/declared.js';
import { changesTo, type Plan } from '../../membership/plan.js';
import { stepsOf, tolerance } from '../../membership/steps.js';
import { noteOneGroup } from '../one-group.js';
import { refuseOtherGroups } from './all-groups.js';
import { type ChangeFlags, makeChange } from './change.js';

const HELP = `
FILE lists all members. The default role is voter, and the default priority 0:

  {
    "cluster": "0123456789abcdef0123456789abcdef",
    "members": [
      { "id": "n1", "address": "ws://10.0.0.1:7001", "priority": 10 },
      { "id": "n2", "address": "ws://10.0.0.2:7001" },
      { "id": "n3", "address": "ws://10.0.0.3:7001", "role": "learner" }
    ]
  }

"cluster" is optional. If it is there, the file is refused for any other cluster.
apply makes all differences as one change, if the members are still those that it has shown.

With shards, FILE is about one group, unless you pass --hosts.
`;

const HOSTS = 'with shards: FILE lists all hosts, and those that it lacks are removed';

interface PlanFlags extends ChangeFlags {
  readonly hosts?: true;
}

/** Exit code of `plan --exit-code` if there is a difference. */
const DIFFERS = 2;

async function readDeclared(file: string): Promise<DeclaredMembership> {
  const bytes = await readFile(file).catch((error: unknown) => {
    throw new LocalFileError(`${file} cannot be read`, error);
  });
  try {
    return parseDeclared(decodeText(bytes));
  } catch (error) {
    if (error instanceof InvalidArgumentError) throw new InvalidArgumentError(`${file}: ${error.message}`);
    throw error;
  }
}

async function makePlan(call: OnlineCall<PlanFlags>, file: string): Promise<Plan> {
  const declared = await readDeclared(file);
  const status = await call.client.status();
  if (declared.cluster !== undefined && declared.cluster !== status.clusterId)
    throw new InvalidArgumentError(`${file} is about cluster ${declared.cluster}, and this is ${status.clusterId}`);
  const base = { cluster: status.clusterId, index: status.membership.index };
  if (call.options.hosts === true) {
    const hasRoles = declared.members.some(({ role, priority }) => role === 'learner' || priority > 0);
    if (hasRoles || call.namedGroup !== undefined || call.options.force === true)
      throw new InvalidArgumentError('--hosts goes with no learner, priority, --group or --force');
    const ofHosts = await (await import('../shards/declared-hosts.js')).planHosts(call, base, declared.members);
    if (ofHosts !== undefined) return ofHosts;
  } else if (call.connection.group !== call.options.group)
    throw new InvalidArgumentError(`the service has no group ${call.options.group}: name one with --group`);
  else await noteOneGroup(call);
  const current = configurationOf(status);
  const changes = changesTo(current, declared.members);
  const after: Configuration = changes.length === 0 ? current : goalOf(current, changes).configuration;
  return {
    ...base,
    changes,
    steps: changes.length === 0 ? [] : stepsOf(current, changes),
    mayFail: { before: tolerance(current), after: tolerance(after) },
    async apply() {
      await refuseOtherGroups(call, changes);
      return await makeChange(call, changes, base.index);
    },
  };
}

function linesOf({ cluster, index, changes, steps, mayFail }: Plan): string[] {
  if (changes.length === 0) return ['the membership is as declared'];
  return [
    `cluster ${cluster}, from the configuration of index ${index}:`,
    ...changes.map((change) => `  ${changeText(change)}`),
    'in these steps:',
    ...steps.map((step, i) => `  ${i + 1}. ${step}`),
    `voters that may fail: ${mayFail.before} before, ${mayFail.after} after`,
  ];
}

async function showPlan(call: OnlineCall, file: string): Promise<Plan> {
  const made = await makePlan(call, file);
  call.show(
    () => linesOf(made),
    () => made,
  );
  return made;
}

async function plan(call: OnlineCall<{ readonly exitCode?: true }>, file: string): Promise<number> {
  if (call.options.exitCode !== true) {
    await showPlan(call, file);
    return EXIT.ok;
  }
  const outcome = { differs: false };
  const code = await runToExit(
    'raftctl',
    call.json,
    (line) => call.terminal.note(line),
    async () => {
      outcome.differs = (await showPlan(call, file)).changes.length > 0;
      return EXIT.ok;
    },
  );
  // Exit code 2 means a difference here, so a usage error must not use it.
  if (code !== EXIT.ok) return EXIT.failed;
  return outcome.differs ? DIFFERS : EXIT.ok;
}

interface ApplyFlags {
  readonly yes?: true;
  readonly force?: true;
}

async function apply(call: OnlineCall<ApplyFlags>, file: string): Promise<number> {
  const made = await makePlan(call, file);
  const { changes, index } = made;
  if (!call.json || changes.length === 0)
    call.show(
      () => linesOf(made),
      () => ({ index }),
    );
  if (changes.length === 0) return EXIT.ok;
  if (call.options.yes !== true && !(await call.confirm('make these changes? [y/N] ', '--yes'))) {
    call.terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  return made.apply();
}

export function planCommands(calls: Calls): Command[] {
  return [
    new Command('plan')
      .description('compare the members with those that a file declares, and show the steps to get there')
      .argument('<file>')
      .option('--exit-code', 'exit with 2 if there is a difference, 0 if there is none, 1 on a failure')
      .option('--hosts', HOSTS)
      .addHelpText('after', HELP)
      .action(calls.online(plan, { anyGroup: true })),
    new Command('apply')
      .description('change the members to those that a file declares')
      .argument('<file>')
      .option('--yes', 'do not ask for confirmation')
      .option('--force', 'accept slow learners, and ignore voters that do not respond')
      .option('--hosts', HOSTS)
      .addHelpText('after', HELP)
      .action(calls.online(apply, { anyGroup: true })),
  ];
}
