import type { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { Hosts, type StartOptions } from './hosts.js';

export const THREE = ['h1', 'h2', 'h3'];
export const refusalOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => expect.fail('it succeeded'),
    (error: unknown) => (error as RaftError).message,
  );

/** The directory and `main` are on h1 to h3. The keys from "m" on are in a group on the given hosts. */
export async function started(
  on: readonly string[],
  spare = ['h4', 'h5'],
  options: StartOptions = {},
): Promise<[Hosts, string]> {
  const hosts = new Hosts(THREE, { policy: { automatic: false, balanceAfter: 50 }, ...options });
  await hosts.start([...THREE, ...spare]);
  await hosts.untilHealthy();
  const group = await hosts.split('m', on);
  await Promise.all([hosts.put('a', 'first'), hosts.put('z', 'second')]);
  const { id } = await hosts.admin.map();
  await hosts.until(
    () =>
      [...THREE, ...spare].every((host) => hosts.host(host)?.note?.includes(id ?? '?') === true) &&
      new Set(on.map((host) => hosts.replica(host, group)?.status().appliedIndex)).size === 1 &&
      new Set(THREE.map((host) => hosts.replica(host, 'main')?.status().appliedIndex)).size === 1,
    'all replicas and notes are current',
  );
  return [hosts, group];
}

/** Waits until the host has stopped all its replicas, because it has missed a recovery of the directory. */
export async function untilExcluded(hosts: Hosts, id: string): Promise<void> {
  const states = () =>
    hosts
      .host(id)
      ?.listGroups()
      .map(({ state }) => state) ?? [];
  await hosts.until(() => states().every((state) => state === 'stopped'), `${id} has stopped its groups`);
  expect(states()).not.to.be.empty;
  expect(hosts.duties(id)?.problem).to.include(`recovered without ${id}`);
}
