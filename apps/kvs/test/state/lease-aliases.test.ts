import type { Command } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { AliasRewriter } from '../../src/api/etcd/leases/alias-rewriter.js';
import { decodeState } from '../../src/machine/snapshot/decode-state.js';
import { encodeState } from '../../src/machine/snapshot/encode-state.js';
import { digest } from '../../src/machine/state/digest.js';
import { ALIAS_BYTES, leaseIdOf } from '../../src/machine/leases/lease-aliases.js';
import { LEASE_BYTES } from '../../src/machine/leases/leases.js';
import { execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';

const ALIAS = 0x694d8f2a1b3c4d05n;
const ID = leaseIdOf(ALIAS);
const key = Uint8Array.of(1);

const grant = (alias: bigint): Command => ({ type: 'leaseGrant', id: leaseIdOf(alias), ttl: 5_000, alias: `${alias}` });
const put = (lease = 0): Command => ({ type: 'put', key, value: key, prevKv: false, lease });
const compact = (revision: number): Command => ({ type: 'compact', revision });
const PLAIN_GRANT: Command = { type: 'leaseGrant', id: ID, ttl: 5_000 };
const REVOKE: Command = { type: 'leaseRevoke', id: ID };
/** The lease ends at revision 3. */
const ENDED = [grant(ALIAS), put(ID), REVOKE];

function storeAfter(...commands: readonly Command[]): Store {
  const store = Store.empty();
  for (const command of commands) expect(execute(store, command).result.type).to.equal(command.type);
  return store;
}

async function* copied(pieces: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for (const piece of pieces) yield await Promise.resolve(Uint8Array.from(piece));
}

describe('aliases of leases', () => {
  it('have a hash that never changes', () => {
    expect([1n, 2n ** 53n - 1n, ALIAS, -1n].map(leaseIdOf)).to.deep.equal([
      1,
      2 ** 53 - 1,
      6691820961862701,
      4598144520928635,
    ]);
  });

  it('need the id that is their hash', () => {
    for (const alias of ['x', `${ID}`, '-1', `${ALIAS + 2n ** 64n}`])
      expect(execute(Store.empty(), { ...PLAIN_GRANT, alias }).result, alias).to.include({ code: 'INVALID' });
  });

  it('count as memory, and go at once with a lease that never had a key', () => {
    expect(storeAfter(grant(ALIAS)).memoryBytes).to.equal(LEASE_BYTES + ALIAS_BYTES);
    expect(storeAfter(grant(ALIAS), REVOKE).memoryBytes).to.equal(0);
  });

  it('stay until the end of the lease is compacted', () => {
    expect(storeAfter(...ENDED, put(), compact(3)).leases.aliases.get(ID)).to.equal(ALIAS);
    expect(storeAfter(...ENDED, put(), compact(4)).leases.aliases.size).to.equal(0);
    const retention: Command = { type: 'setRetention', revisions: 1, bytes: 1_000 };
    expect(storeAfter(retention, ...ENDED, put(), put()).leases.aliases.size).to.equal(0);
  });

  it('stay with a lease that is granted again', () => {
    expect(storeAfter(...ENDED, grant(ALIAS), put(), compact(4)).leases.aliases.get(ID)).to.equal(ALIAS);
    expect(storeAfter(...ENDED, grant(ALIAS), REVOKE).leases.aliases.get(ID)).to.equal(ALIAS);
  });

  it('refuse a grant that collides', () => {
    expect(execute(storeAfter(PLAIN_GRANT), grant(ALIAS)).result).to.include({ code: 'INVALID' });
    expect(execute(storeAfter(...ENDED), PLAIN_GRANT).result).to.include({ code: 'INVALID' });
  });

  it('do not depend on how commands are batched', () => {
    const commands = [
      { type: 'setRetention', revisions: 1, bytes: 1_000 } as const,
      ...ENDED,
      put(),
      put(),
      PLAIN_GRANT,
    ];
    const app = new KvsApp();
    app.apply(commands.map((command) => ({ index: 1, term: 1, time: 0, payload: encodeCommand(command) })));
    expect(digest(app.store)).to.equal(digest(storeAfter(...commands)));
  });

  it('are in snapshots, and those of live leases in a restored store', async () => {
    const store = storeAfter(...ENDED, grant(-1n), grant(-(2n ** 63n)), put(leaseIdOf(-1n)));
    const installed = await decodeState(copied(encodeState(store)));
    expect([...installed.leases.aliases.entries()]).to.deep.equal([...store.leases.aliases.entries()]);
    const restored = await decodeState(copied(encodeState(store.movedTo(100))));
    execute(installed, compact(4));
    for (const { leases } of [installed, restored])
      expect([...leases.aliases.unsigned()].map(([alias]) => alias)).to.deep.equal([-(2n ** 63n), -1n]);
    expect(store.leases.aliases.size).to.equal(3);
  });

  it('are shown in a response that a compaction has overtaken', () => {
    const store = storeAfter(...ENDED, put());
    const shown = new AliasRewriter(() => store);
    execute(store, compact(4));
    const response = shown.rewrite({ range_response: { kvs: [{ lease: ID }] } });
    expect(response.range_response.kvs).to.deep.equal([{ lease: ALIAS }]);
  });
});
