import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectionOf, EXIT } from '@lolraft/cli';
import {
  groupStatus,
  healthReport,
  STATUS_HELP,
  responseToJson,
  print,
  processTerminal,
  serviceStatus,
  statusTable,
  statusWarnings,
  table,
} from '@lolraft/cli/internal';
import { KvsClient } from '@lolraft/kvs-client';
import { shardsStatus, withRelay } from '@lolraft/sharding/internal';
import { Command } from 'commander';
import { problemToJson, type Survey, survey } from '@lolraft/raft-client/internal';
import { addClientOptions, type ClientOptions, reportFailure } from './session.js';

/** Programs read one node from each line of JSON, so each line has the fields of the `cluster` too. */
function show(found: Survey, json: boolean, cluster?: object): void {
  if (!json) print(statusTable(found));
  else for (const response of found.answers) print(JSON.stringify({ ...responseToJson(response), ...cluster }));
}

function warn(lines: readonly string[]): void {
  for (const line of lines) processTerminal.note(`kvs: ${line}`);
}

const INTERVAL_MS = 500;

/** Prints the status again whenever it has changed, until the process is interrupted. */
async function watch(client: KvsClient, endpoints: readonly string[], json: boolean): Promise<number> {
  const interrupted = new AbortController();
  process.once('SIGINT', () => {
    interrupted.abort();
  });
  let before = '';
  while (!interrupted.signal.aborted) {
    const found = await survey(client, endpoints);
    const { answers } = found;
    // Indexes change constantly under load, so compare only roles, terms, leaders, members and failures.
    const now = JSON.stringify(
      answers.map((a) =>
        'status' in a
          ? [
              a.endpoint,
              a.status.role,
              a.status.term,
              a.status.leader,
              a.status.failure ?? a.status.divergence,
              a.status.membership.index,
            ]
          : [a.endpoint, a.error.code],
      ),
    );
    if (now !== before) {
      if (!json) print(new Date().toISOString());
      show(found, json);
      if (!json) warn(statusWarnings(groupStatus(found)));
      if (!json) print('');
    }
    before = now;
    await sleep(INTERVAL_MS, undefined, { signal: interrupted.signal }).catch(() => undefined);
  }
  return EXIT.ok;
}

export function statusCommand(): Command {
  return addClientOptions(new Command('status').description('show every node of the cluster'))
    .option('--watch', 'show it again after each change of a role, term, leader or member, until Ctrl-C')
    .option('--strict', 'exit with 1 for a warning too')
    .addHelpText('after', STATUS_HELP)
    .action(async (options: ClientOptions & { readonly watch?: true; readonly strict?: true }) => {
      await reportFailure(options.json === true, async () => {
        const connection = withRelay(connectionOf(options));
        const { endpoints } = connection;
        await using client = new KvsClient(connection);
        if (options.watch === true) return await watch(client, endpoints, options.json === true);
        const found = await healthReport(() =>
          serviceStatus(client, endpoints, (responding) =>
            shardsStatus({ ...connection, endpoints: responding }, table),
          ),
        );
        const { nodes, shards, problems, isHealthy, mayFail, backup, backupLine, summary } = found;
        show(nodes, options.json === true, {
          healthy: isHealthy,
          mayFail,
          backup,
          problems: problems.map(problemToJson),
        });
        if (options.json !== true)
          print([...(shards === undefined ? [] : ['', ...shards.lines]), backupLine, summary].join('\n'));
        // JSON lacks the lines of the shards, which have their problems.
        warn(statusWarnings(options.json === true ? { ...found, shards: undefined } : found));
        return (options.strict === true ? problems.length === 0 : isHealthy) ? EXIT.ok : EXIT.failed;
      });
    });
}
