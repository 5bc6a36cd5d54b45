import { addConnectionOptions, connectionOf, EXIT } from '@lolraft/cli';
import { print, processTerminal } from '@lolraft/cli/internal';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { Command } from 'commander';
import { mebibytes } from '../machine/quota-use.js';
import { type DefragmentReport, MAINTENANCE_SERVICE } from '../service/maintenance/protocol.js';
import { type ClientOptions, reportFailure } from './session.js';

const HELP = `
It acts only on the nodes in --endpoints, one after another, while they serve. Run "kvs compact" first.
It needs the role admin, and covers every group or shard of a node. After a failure, it continues with the others.
It rewrites the files of values that are less than 90% used, and prints their sizes.
These leave out the log, which can keep a few hundred MiB until later writes shrink it.
--timeout does not limit the work. Exit codes: 1 if a node or one of its groups has failed, else 0.
`;

/** The report of one group, or the failure of a node, which names no group. */
type Report = DefragmentReport | { readonly error: string };

async function* defragment(client: RaftClient, node: string): AsyncGenerator<Report> {
  try {
    for await (const bytes of client.stream(MAINTENANCE_SERVICE, 'Defragment', new Uint8Array(), { node }))
      yield JSON.parse(Buffer.from(bytes).toString()) as DefragmentReport;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    yield { error: `${error.code}: ${error.message}` };
  }
}

function show(endpoint: string, report: Report): void {
  const subject = 'group' in report ? `${endpoint} group ${report.group}` : endpoint;
  if (!('error' in report))
    print(`${subject}: segments went from ${mebibytes(report.bytesBefore)} to ${mebibytes(report.bytesAfter)} MiB`);
  for (const text of 'error' in report ? [report.error] : report.warnings)
    processTerminal.note(`kvs: ${subject}: ${text}`);
}

/** `kvs defrag`: frees the unused space in the segments of nodes. */
export function defragCommand(): Command {
  return addConnectionOptions(new Command('defrag').description('free the disk space of compacted values'), 'KVS')
    .option('--json', 'print JSON, one object per line')
    .addHelpText('after', HELP)
    .action(async (options: ClientOptions) => {
      await reportFailure(options.json === true, async () => {
        const connection = connectionOf(options);
        await using client = new RaftClient(connection);
        let hasFailed = false;
        for (const endpoint of connection.endpoints)
          for await (const report of defragment(client, endpoint)) {
            hasFailed ||= 'error' in report;
            if (options.json === true) print(JSON.stringify({ endpoint, ...report }));
            else show(endpoint, report);
          }
        return hasFailed ? EXIT.failed : EXIT.ok;
      });
    });
}
