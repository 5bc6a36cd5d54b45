import { DEFAULT_GROUP, nodeId, type RaftGroup, RaftHost } from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import { Authority, type Certificate } from '@lolraft/raft-testkit/certificates';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePorts, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { Journal } from '../support/journal.js';
import { failureOf } from '../support/outcome.js';
import { codeOf } from './recording-node.js';
import type { TransportUnderTest } from './transports.js';

const GROUPS = ['main', 'other'];
const N3 = nodeId('n3');
const STATUS = { type: 'status', group: DEFAULT_GROUP } as const;
const REVOKED = /the certificate of n3 is revoked.*issue a new certificate/;

export function revocationScenarios(adapter: TransportUnderTest): void {
  describe('a certificate', function () {
    this.timeout(60_000);
    const authority = new Authority('cluster');
    const old = authority.issue('n3');
    const hosts = new Map<string, RaftHost>();
    let members: { id: string; address: string }[] = [];
    let refusals: string[] = [];

    const addressOf = (id: string): string => members.find((member) => member.id === id)!.address;
    const refused = (reason: RegExp) =>
      until(
        () => refusals.some((each) => reason.test(each)),
        () => `${String(reason)} in ${refusals.join('\n')}`,
      );
    const leaderOf = (group: string): Promise<RaftGroup> =>
      until(() => [...hosts.values()].map((host) => host.group(group)).find(({ isLeader }) => isLeader), 'a leader');
    const storeOfN3 = () => findMember(hosts.get('n1')!.group('main').configuration, N3)?.store;

    /** Starts or restarts a node with an empty storage. */
    async function start(
      id: string,
      certificate: Certificate,
      initial: 'new' | 'existing',
      listen = Number(new URL(addressOf(id)).port),
    ): Promise<RaftHost> {
      await hosts.get(id)?.close();
      const transport = adapter.node({
        listen,
        tls: { ...certificate, ca: authority.cert },
        access: { tokens: [], certificates: [], anonymous: undefined },
        timings: { reconnect: { cap: 100 } },
      });
      const groups = Object.fromEntries(GROUPS.map((group) => [group, { app: new Journal() }]));
      const host = await RaftHost.start({
        id,
        cluster: { name: 'revocation', token: '' },
        initial,
        members,
        groups,
        transport,
        storage: new MemoryStorage(),
        autoRenew: true,
        consensus: { heartbeatInterval: 30, electionTimeoutMin: 200, electionTimeoutMax: 400 },
      });
      host.events.on('connectionRefused', ({ reason }) => refusals.push(`${id}: ${reason}`));
      hosts.set(id, host);
      return host;
    }

    /** Adds or removes a member, and repeats the change after an election. */
    async function setMember(group: string, isMember: boolean): Promise<void> {
      const change = isMember
        ? ({ type: 'add', id: N3, address: addressOf('n3'), role: 'learner' } as const)
        : ({ type: 'remove', id: N3 } as const);
      let failure: unknown;
      await until(
        async () => {
          const { committed, members: now } = hosts.get('n1')!.group(group).status().membership;
          if (now.some(({ id }) => id === N3) === isMember) return committed;
          await (await leaderOf(group))
            .changeMembership([change], { timeout: 200 })
            .catch((error: unknown) => (failure = error));
          return false;
        },
        () => `the change is made: ${String(failure)}`,
      );
    }

    beforeEach(async () => {
      refusals = [];
      members = (await freePorts(3)).map((port, i) => ({
        id: `n${i + 1}`,
        address: `${adapter.secure}://127.0.0.1:${port}`,
      }));
      await Promise.all(members.map(({ id }) => start(id, id === 'n3' ? old : authority.issue(id), 'new')));
      await until(storeOfN3, 'n3 is bound');
    });

    afterEach(async () => {
      await Promise.all([...hosts.values()].map((host) => host.close()));
      hosts.clear();
    });

    it('is refused once its node has left all groups, and also after its name has returned', async () => {
      const open = await adapter.client({ ...old, ca: authority.cert }).connect(addressOf('n1'));
      try {
        await setMember('other', false);
        await open.call(STATUS);
        await setMember('main', false);
        const error = await failureOf(open.call(STATUS), 'a call on an open connection');
        expect(error.code).to.equal('UNAUTHENTICATED');
        expect(error.message).to.match(REVOKED);
        const forwarded = open.call(
          { type: 'transferLeadership', group: DEFAULT_GROUP, target: undefined },
          { forwarded: true },
        );
        expect((await failureOf(forwarded, 'a forwarded call')).message).to.match(REVOKED);
      } finally {
        await open.close();
      }
      const fresh = authority.issue('n3', 1, new Date());
      await until(() => hosts.get('n3')!.group('main').failure?.code === 'REMOVED', 'n3 knows of its removal');

      // As an initial member, n3 dials the others, so its connections are open when it is added again.
      const returned = await start('n3', old, 'new');
      await until(() => returned.group('main').connectedPeers.length === 2, 'n3 is connected');
      await setMember('main', true);
      await refused(/^n[12]: dialling n3 failed: the certificate of n3 is revoked/);
      expect(returned.group('main').status().commitIndex).to.equal(0);
      // n3 listens on another port, so that no connection dialled by a member supersedes those that n3 dials.
      await start('n3', old, 'new', 0);
      await refused(/^n3: dialling n[12] failed: .*the certificate of n3 is revoked/);
      expect(storeOfN3()).to.equal(undefined);

      await start('n3', fresh, 'existing');
      await until(storeOfN3, 'n3 is bound again');
    });

    it('replaces a token only while its node is a member', async () => {
      const certificates = [old, authority.issue('n4')];
      const connect = (own: Certificate) => adapter.client({ ...own, ca: authority.cert }).connect(addressOf('n1'));
      const open = await Promise.all(certificates.map(connect));
      // Only an administrator learns that a method does not exist.
      const request = { type: 'invoke', service: 'no.Service', method: 'None', payload: new Uint8Array() } as const;
      const codes = () =>
        until(async () => {
          const found = await Promise.all(open.map((each) => codeOf(each.call(request))));
          return !found.includes('UNAVAILABLE') && found;
        }, 'n1 knows a leader');
      try {
        expect(await codes()).to.deep.equal(['METHOD_NOT_FOUND', 'PERMISSION_DENIED']);
        for (const group of GROUPS) await setMember(group, false);
        open.push(await connect(authority.issue('n3', 1, new Date())));
        expect(await codes()).to.deep.equal(['UNAUTHENTICATED', 'PERMISSION_DENIED', 'PERMISSION_DENIED']);
        await setMember('main', true);
        expect(await codes()).to.deep.equal(['UNAUTHENTICATED', 'PERMISSION_DENIED', 'METHOD_NOT_FOUND']);
      } finally {
        await Promise.all(open.map((each) => each.close()));
      }
    });

    it('of another member or a client does not renew an empty node', async () => {
      const bound = storeOfN3();
      for (const [name, certificate] of Object.entries({
        n2: authority.issue('n2'),
        alice: authority.issueFor('alice'),
      })) {
        const empty = await start('n3', certificate, 'new');
        await refused(new RegExp(`^n[12]: dialling n3 failed: the certificate is for CN:${name}`));
        expect(empty.group('main').status().commitIndex).to.equal(0);
        await start('n3', certificate, 'new', 0);
        await refused(new RegExp(`^n3: dialling n[12] failed: .*the certificate is for CN:${name}`));
        expect(storeOfN3()).to.equal(bound);
      }
      await start('n3', old, 'existing');
      await until(() => (storeOfN3() ?? bound) !== bound, 'n3 is renewed with its own certificate');
    });
  });
}
