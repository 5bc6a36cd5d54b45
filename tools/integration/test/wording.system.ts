import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { clusterId, nodeId, type RaftError, storeId, type TransportHandlers } from '@lolraft/raft-core';
import { NO_CLUSTER, type Failure } from '@lolraft/raft-core/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { changedProgram, freePort, LocalCluster, until } from '@lolraft/tool-process-kit';
import type { ClientTlsOptions, TlsOptions } from '@lolraft/transport-ws';
import { expect } from 'chai';
import type { NodeOptions } from 'lolraft';
import { reword } from './support/reword.js';
import type * as Parts from './support/reworded-parts.js';

const RAFTCTL = new URL('../../../../apps/raftctl/dist/src/main.js', import.meta.url);
const authority = new Authority('known');
const ca = authority.cert;
const tlsOf = (id: string, days = 1): TlsOptions => ({ ...authority.issue(id, days), ca });
const failure = (call: Promise<unknown>): Promise<RaftError & Failure> =>
  call.then(
    () => expect.fail('it succeeded'),
    (error: unknown) => error as RaftError & Failure,
  );

describe('with other wording of the messages', () => {
  const cluster = new LocalCluster();
  const cleanups: (() => Promise<unknown>)[] = [];
  let lol: typeof Parts;
  before(async () => {
    const bundle = await changedProgram(new URL('./support/reworded-parts.js', import.meta.url), reword);
    lol = await import(pathToFileURL(bundle).href);
  });
  afterEach(async () => {
    await Promise.all(cleanups.splice(0).map((cleanup) => cleanup()));
    await cluster[Symbol.asyncDispose]();
  });

  for (const scheme of ['wss', 'grpcs'])
    describe(`over ${scheme}`, () => {
      const addressOf = (id: string): string => cluster.members[id]!;
      const clientTransport = (tls: ClientTlsOptions) =>
        new (scheme === 'wss' ? lol.WsClientTransport : lol.GrpcClientTransport)({ tls });
      const transportOf = (id: string, options: { tls: TlsOptions } & Pick<NodeOptions, 'access'>) =>
        new (scheme === 'wss' ? lol.WsTransport : lol.GrpcTransport)({
          listen: new URL(addressOf(id)).host,
          advertise: addressOf(id),
          ...options,
        });
      beforeEach(async () => {
        cluster.members = {};
        for (const id of ['n1', 'n2']) cluster.members[id] = `${scheme}://127.0.0.1:${await freePort()}`;
      });

      function clientOf(id: string, tls: ClientTlsOptions = { ca }): Parts.RaftClient {
        const client = new lol.RaftClient({ endpoints: [addressOf(id)], transport: clientTransport(tls) });
        cleanups.push(() => client.close());
        return client;
      }

      async function run(id: string, more?: Partial<NodeOptions>) {
        const app = lol.defineApp({
          name: 'counter',
          state: () => ({ n: 0 }),
          commands: { add: (state) => ++state.n },
        });
        const tls = tlsOf(id);
        const network = { transport: () => transportOf(id, { tls }), clientTransport: clientTransport(tls) };
        return cluster.adopt(await lol.start({ ...cluster.options(id), app, ...network, ...more }));
      }

      /** Starts n2 without data. Returns its error once that names `peer` as refusing it. */
      async function waitingError(peer: string | undefined, more?: Partial<NodeOptions>): Promise<RaftError & Failure> {
        const end = new AbortController();
        const ended = failure(
          run('n2', { bootstrap: 'manual', folder: cluster.path('empty'), signal: end.signal, ...more }),
        );
        cleanups.push(async () => {
          end.abort();
          expect((await ended).code).to.equal('ABORTED');
        });
        const client = clientOf('n2');
        const request = () => failure(client.status(addressOf('n2')));
        await until(async () => {
          const { reason, facts } = await request();
          return reason === 'NOT_INITIALIZED' && facts?.peer === peer;
        }, 'n2 waits');
        return request();
      }
      const remedyOf = (error: RaftError & Failure) => lol.waitingErrorProblem('n2', lol.byHand('initialize'), error);

      /** Starts only the transport of a node. By default, n1 dials n2. */
      async function listen(
        id: string,
        { of = 'a'.repeat(32), days = 1, dials = id === 'n1' },
        handlers?: Partial<TransportHandlers>,
      ) {
        const transport = transportOf(id, {
          tls: tlsOf(id, days),
          access: { tokens: [], certificates: [], anonymous: undefined },
        });
        cleanups.push(() => transport.close());
        const ignore = (): void => undefined;
        const unexpected = (): never => expect.fail('a call has arrived');
        await transport.start(
          {
            cluster: clusterId(of),
            node: nodeId(id),
            store: storeId(id.slice(1).repeat(32)),
            incarnation: 1,
            clusterVersionMin: 1,
            clusterVersionMax: 1,
          },
          {
            onMessages: ignore,
            onPeerUp: ignore,
            onPeerDown: ignore,
            onDropped: ignore,
            onRefused: ignore,
            onCall: unexpected,
            onStream: unexpected,
            ...handlers,
          },
        );
        if (dials) transport.setPeers(new Map([[nodeId('n2'), addressOf('n2')]]));
        return transport;
      }

      it('recognizes a node that waits, also in the timeout of a call', async () => {
        const error = await waitingError(undefined);
        expect(error.message).to.include('n2 HAS  NO  CLUSTER  YET;');
        expect([lol.waitingNodeId(error), remedyOf(error).advice]).to.deep.equal(['n2', 'initialize']);
        const client = clientOf('n2');
        await until(async () => {
          const { code, reason } = await failure(client.write(new Uint8Array(), { timeout: 200 }));
          return code === 'DEADLINE_EXCEEDED' && reason === 'NOT_INITIALIZED';
        }, 'a timeout has the reason');
      });

      it('advises a role if a member denies a waiting node access', async () => {
        // A node joins the cluster of a member that denies it access and dials it.
        await listen('n1', { dials: false });
        expect(remedyOf(await waitingError('n1', { credential: 'unknown' })).advice).to.include('n2 THE  ROLE  READ');
      });

      it('names the member whose certificate has expired to a waiting node', async () => {
        await listen('n1', { days: -1 });
        expect(remedyOf(await waitingError('n1')).command).to.equal('raftctl cert create-node n1');
      });

      it('tells a node that its certificate is revoked', async () => {
        await listen('n1', {}, { revocation: () => 'gone' });
        const error = await failure(clientOf('n1', tlsOf('n2')).write(new Uint8Array()));
        expect(['n1', 'n2'].filter((id) => lol.isRevocation(error, nodeId(id)))).to.deep.equal(['n2']);
        expect(remedyOf(await waitingError('n1')).command).to.equal('raftctl cert create-node n2');
      });

      it('does not warn of a peer that has no cluster yet', async () => {
        await waitingError(undefined);
        const { raft } = await run('n1');
        const refusal = await new Promise((resolve) => raft.events.on('connectionRefused', resolve));
        expect(refusal).to.include({ kind: 'NO_CLUSTER', dialled: 'n2' });
        expect(cluster.output).not.to.match(/connection +refused/i);
      });

      it('classifies the failed connections of a client', async () => {
        await listen('n2', {});
        const reasonOf = async (id: string, tls: ClientTlsOptions) =>
          (await failure(clientOf(id, tls).status(addressOf(id)))).reason;
        expect(await reasonOf('n1', { ca })).to.equal('CONNECTION_REFUSED');
        expect(await reasonOf('n2', { ca: new Authority('other').cert })).to.equal('UNKNOWN_CA');
        expect(await reasonOf('n2', { ca, servername: 'other.invalid' })).to.equal('HOST_NOT_IN_CERTIFICATE');
      });

      for (const fault of ['expired', 'revoked'])
        for (const owner of ['n1', 'n2'])
          it(`advises a new certificate for ${owner} if a dial finds that it is ${fault}`, async () => {
            const revocation = (id: string) => (fault === 'revoked' && id === owner ? 'gone' : undefined);
            const open = (id: string) =>
              listen(id, { days: fault === 'expired' && id === owner ? -1 : 1 }, { revocation });
            await open('n2');
            const dialler = await open('n1');
            await until(() => dialler.certificateRefusals().size > 0, 'the dial fails');
            const { command } = lol.refusalRemedy(dialler.certificateRefusals().get(nodeId('n2'))!, 'n1', 'n2');
            expect(command).to.equal(`raftctl cert create-node ${owner}`);
          });

      for (const of of ['b'.repeat(32), NO_CLUSTER])
        it(`learns from a refusal that the peer has the cluster ${of}`, async () => {
          const found: unknown[] = [];
          await listen('n2', { of });
          await listen('n1', {}, { onOtherCluster: (_peer, _address, id) => void found.push(id) });
          await until(() => found.length > 0, 'n2 refuses');
          expect(found[0]).to.equal(of === NO_CLUSTER ? undefined : of);
        });

      it('does not warn of a peer that stops', async () => {
        const [first] = await Promise.all([run('n1'), run('n2')]);
        await first.commands.add();
        const isRefused = new Promise((resolve) => first.raft.events.on('connectionRefused', resolve));
        await cluster.stop('n2');
        await isRefused;
        expect(cluster.output).not.to.match(/peer +down|ECONNREFUSED/i);
      });

      // This test runs for only one scheme, because raftctl takes seconds to bundle.
      if (scheme === 'wss')
        it('lets raftctl repeat a renewal that is complete', async () => {
          const [first] = await Promise.all([run('n1'), run('n2')]);
          await first.commands.add();
          writeFileSync(cluster.path('ca.crt'), ca);
          const flags = ['--voter', '--yes', '--endpoints', addressOf('n1'), '--tls-ca', cluster.path('ca.crt')];
          const { stdout } = await promisify(execFile)(process.execPath, [
            await changedProgram(RAFTCTL, reword),
            'renew',
            'n2',
            ...flags,
          ]);
          expect(stdout).to.include('NOTHING  WAS  CHANGED');
        });
    });
});
