import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { raceAbort } from '../../src/internal/abort.js';
import { IdentityMismatchError, RaftError, UnavailableError } from '../../src/model/errors.js';
import { clusterId, DEFAULT_GROUP } from '../../src/model/ids.js';
import { type InitOptions, waitForInit } from '../../src/node/bootstrap/init.js';
import type { InitHooks } from '../../src/node/bootstrap/init-hooks.js';
import { type InitRequest, requestInit } from '../../src/node/bootstrap/init-service.js';
import { encodeResource } from '../../src/node/snapshots/format/resource.js';
import type { ClientConnection, ClientTransport } from '../../src/ports/transport.js';
import { ManualClock } from '../support/manual-clock.js';
import { storeOf, voters } from '../support/net.js';
import { TestStorage } from '../support/test-storage.js';
import { TestTransport } from '../support/test-transport.js';

const IDS = ['a', 'b', 'c'];
const SKIP: InitRequest = { skipsUnreadableArchive: true };
const CREATED = 'created';

type CheckEmpty = InitHooks['checkEmpty'];

const hasBackup: CheckEmpty = () => Promise.reject(new IdentityMismatchError('it has a backup'));
const hangs: CheckEmpty = () => new Promise(() => undefined);
const isUnreadable: CheckEmpty = async ({ skipsUnreadableArchive }) => {
  if (skipsUnreadableArchive !== true) throw new UnavailableError('it cannot be read', 'not_applied');
};

describe('init', () => {
  const members = IDS.map((id) => ({ id, address: `mem:${id}` }));
  let clock: ManualClock;
  let end: AbortController;
  let transports: Map<string, TestTransport>;
  let waits: Promise<unknown>[];
  /** The members whose wait has ended with a cluster. */
  let begun: string[];
  let initialVersion: number | undefined;
  /** The member that does not state its highest cluster version, like 0.4.0. */
  let released: string | undefined;

  beforeEach(() => {
    [clock, end, transports, waits, begun] = [new ManualClock(), new AbortController(), new Map(), [], []];
    initialVersion = released = undefined;
  });
  afterEach(async () => {
    const ended = Promise.allSettled(waits);
    end.abort();
    await clock.advance(1_000);
    await ended;
  });

  function connect(address: string): ClientConnection {
    const call: ClientConnection['call'] = async (request, { signal = end.signal } = {}) => {
      const handlers = transports.get(address)?.handlers;
      if (handlers === undefined) throw new UnavailableError('no node listens', 'not_applied');
      const context = { signal, remaining: undefined, traceparent: undefined, credential: undefined, forwarded: false };
      const response = await raceAbort(handlers.onCall(request, context), signal);
      if (address !== `mem:${released}` || response.type !== 'invoke') return response;
      const text = new TextDecoder().decode(response.value).replace(/,"maxVersion":\d+/, '');
      return { ...response, value: new TextEncoder().encode(text) };
    };
    return { call, close: async () => undefined } as ClientConnection;
  }
  const clients: ClientTransport = { connect: async (address) => connect(address) };

  function start(id: string, checkEmpty?: CheckEmpty, restore?: InitOptions['restore']): void {
    const transport = Object.assign(new TestTransport(), { address: `mem:${id}` });
    transports.set(transport.address, transport);
    const storage = new TestStorage(storeOf(id)).open();
    const hooks = checkEmpty && { checkEmpty, onListening: () => undefined };
    const options = { id, members, storage, clients, clock, hooks, restore, signal: end.signal };
    const wait = waitForInit({ ...options, transport: () => transport }).then(({ cluster }) => {
      begun.push(id);
      initialVersion = cluster.initialVersion;
    });
    waits.push(wait);
  }

  /** Sends the command to `a`. Returns `CREATED`, or the error as text. */
  async function init(request: InitRequest = {}): Promise<string> {
    await clock.advance(1);
    const result = requestInit(connect('mem:a'), {}, request).then(
      () => CREATED,
      (error: unknown) => (error instanceof RaftError ? `${error.code}: ${error.message}` : String(error)),
    );
    await clock.settle();
    await clock.advance(30_000);
    expect(begun).to.deep.equal((await result) === CREATED ? ['a'] : []);
    return await result;
  }

  const position = { index: 9, term: 1, time: 0, configuration: voters(...IDS), configurationIndex: 0 };
  const header = { cluster: clusterId('1'.repeat(32)), group: DEFAULT_GROUP, ...position };

  it('refuses to restore a backup with a member of an older release', async () => {
    released = 'c';
    for (const id of IDS) start(id, undefined, () => encodeResource(header, [], []));
    expect(await init()).to.include('INVALID_ARGUMENT: c runs an older release than a');
  });

  for (const [version, what, request, old] of [
    [11, 'by default', {}, undefined],
    [11, 'if the request allows more', { maxVersion: 12 }, undefined],
    [10, 'if the request allows no more', { ...SKIP, maxVersion: 10 }, undefined],
    [10, 'if the request wants less', { maxVersion: 1 }, undefined],
    [10, 'if a member does not state its highest', {}, 'c'],
  ] as const)
    it(`chooses cluster version ${version} ${what}`, async () => {
      released = old;
      for (const id of IDS) start(id);
      expect(await init(request)).to.equal(CREATED);
      expect(initialVersion).to.equal(version);
    });

  it('lets each member check its own archive, with the request of the operator', async () => {
    const checks: [string, InitRequest][] = [];
    for (const id of IDS) start(id, async (request) => void checks.push([id, request]));
    expect(await init(SKIP)).to.equal(CREATED);
    expect(checks).to.have.deep.members(IDS.map((id) => [id, SKIP]));
  });

  for (const [owner, place] of [
    ['a', ''],
    ['c', 'at c, '],
  ] as const) {
    it(`creates no cluster if only the archive of ${owner} has a backup, not even with the flag`, async () => {
      for (const id of IDS) start(id, id === owner ? hasBackup : undefined);
      for (const request of [{}, SKIP])
        expect(await init(request)).to.equal(`IDENTITY_MISMATCH: ${place}it has a backup`);
    });

    it(`needs the flag if the archive of ${owner} cannot be read`, async () => {
      for (const id of IDS) start(id, id === owner ? isUnreadable : undefined);
      expect(await init()).to.equal(`UNAVAILABLE: ${place}it cannot be read`);
      expect(await init(SKIP)).to.equal(CREATED);
    });
  }

  it('does not let the flag skip a silent member', async () => {
    for (const id of ['a', 'b']) start(id, isUnreadable);
    expect(await init(SKIP)).to.include('every initial member must run');
  });

  it('does not let the flag skip a member that never ends its check', async () => {
    for (const id of IDS) start(id, id === 'b' ? hangs : undefined);
    expect(await init(SKIP)).to.equal('UNAVAILABLE: at b, the archive was not read in time');
  });

  it('creates no cluster if a member stops during the check of another', async () => {
    for (const id of IDS) start(id, id === 'b' ? async () => void transports.delete('mem:c') : undefined);
    expect(await init()).to.include('every initial member must run');
  });

  it('restores the backup of the member that has the command, whatever the archives have', async () => {
    start('a', undefined, () => encodeResource(header, [], []));
    for (const id of ['b', 'c']) start(id, hasBackup);
    expect(await init()).to.equal(CREATED);
    expect(initialVersion).to.equal(11);
  });
});
