// Runs the kinds on a `ProcessCluster`, for cases that no page prints.
import { execFile } from 'node:child_process';
import type { Command, ProcessCluster } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { bin } from '../support/shell.js';
import { APP_MAIN, type Kind, type KindName, KINDS, SHARDS } from './kinds.js';

type Endpoints = Pick<ProcessCluster, 'addresses'>;

export function raftctl({ addresses }: Endpoints, ...args: string[]): Promise<{ failed: boolean; output: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [bin('raftctl'), '--endpoints', addresses.join(), ...args], (error, out, err) =>
      resolve({ failed: error !== null, output: out + err }),
    );
  });
}

export async function succeeds(cluster: Endpoints, ...args: string[]): Promise<string> {
  const { failed, output } = await raftctl(cluster, ...args);
  expect(failed, output).to.equal(false);
  return output;
}

/** With the manual bootstrap. An app takes no `flags`. */
export function commandOf(cluster: ProcessCluster, name: KindName, id: string, ...flags: string[]): Command {
  const { hasShards, env }: Kind = KINDS[name];
  const [program = ''] = name.split(' ');
  const shards = hasShards ? [`--shards=${SHARDS}`] : [];
  if (program !== 'app') return cluster.serveCommand(bin(program), id, '--bootstrap=manual', ...shards, ...flags);
  const { httpPort, dataDir } = cluster.node(id);
  const variables = {
    ...env,
    ...(hasShards && { APP_SHARDS: SHARDS }),
    APP_ID: id,
    APP_HTTP_LISTEN: `127.0.0.1:${httpPort}`,
    APP_DATA_DIR: dataDir,
    APP_MEMBERS: cluster.members,
  };
  return ['env', ...Object.entries(variables).map((pair) => pair.join('=')), process.execPath, APP_MAIN];
}
