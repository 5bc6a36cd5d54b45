import { mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, start } from '../src/index.js';
import { failure, testNodes } from './support/cluster.js';

const app = defineApp({ name: 'counter', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

describe('the certificate and access files of start', () => {
  const nodes = testNodes();
  const authority = new Authority('test');
  let folder = '';
  before(() => void (folder = mkdtempSync(`${tmpdir()}/lol-files-`)));
  after(() => rmSync(folder, { recursive: true }));

  /** Swaps a link to a folder, as Kubernetes does. */
  function publish(days: number): void {
    const version = mkdtempSync(`${folder}/version-`);
    const expiry = new Date(Date.now() + days * 86_400_000).toISOString();
    const access = `token ops admin ${expiry} sha256:${'0'.repeat(64)}`;
    for (const [name, text] of Object.entries({ ...authority.issue('n1', days), ca: authority.cert, access }))
      writeFileSync(`${version}/${name}`, text);
    symlinkSync(version, `${folder}/next`);
    renameSync(`${folder}/next`, `${folder}/data`);
  }

  it('are reloaded, and cause warnings from 14 days before their end', async function () {
    // On Windows, a symbolic link needs a privilege.
    if (process.platform === 'win32') this.skip();
    publish(13.9);
    const [tlsCert, tlsKey, tlsCa, accessFile] = ['cert', 'key', 'ca', 'access'].map(
      (name) => `${folder}/data/${name}`,
    );
    const options = { members: { n1: 'wss://127.0.0.1:0' }, tlsCert, tlsKey, tlsCa, accessFile, endOnSignals: true };
    const node = nodes.adopt(await start({ ...nodes.options('n1'), app, ...options }));
    const warnings = async () => (await node.client.status()).problems?.map(({ text }) => text) ?? [];
    const daysOf = (kind: string) =>
      (Number(new RegExp(`kind="${kind}".*} (.*)`).exec(node.metrics())?.[1]) - Date.now() / 1000) / 86_400;
    await until(() => node.health().ready, 'it is ready');
    expect((await warnings()).join()).to.match(/cert create-node n1.*cert create-ca.*token ops expires.*--role admin/);
    publish(14.1);
    process.emit('SIGHUP');
    await until(async () => (await warnings()).length === 1, 'only the authority ends soon');
    for (const [kind, days] of Object.entries({ certificate: 14.1, token: 14.1, authority: 1 }))
      expect(daysOf(kind)).to.be.closeTo(days, 0.01);
  });

  it('cause no warning of a renewed token, unless the node still uses it', async () => {
    const old = createToken('ops', 'write', Date.now() + 3_600_000);
    const renewed = { ...createToken('ops', 'write', Infinity).record, id: 'ops--2' };
    const access = { tokens: [renewed, old.record], certificates: [], anonymous: 'read' } as const;
    for (const own of [{}, { credential: old.token }]) {
      const node = nodes.adopt(await start({ ...nodes.options('n1'), app, access, ...own }));
      const { problems = [] } = await node.client.status();
      const warning = problems.find(({ name }) => name === 'tokens')?.text ?? 'none';
      expect(warning).to.include('credential' in own ? 'this node still uses it' : 'none');
      expect(node.metrics().includes('kind="token"')).to.equal('credential' in own);
      await node.close();
    }
  });

  it('must be paths, and come with their key', async () => {
    const refusal = async (more: object) => (await failure(start({ ...nodes.options('n1'), app, ...more }))).message;
    expect(await refusal({ tlsCert: 'a', tlsKey: authority.key })).to.equal('tlsKey must be the path of a file');
    expect(await refusal({ tlsCa: 'a' })).to.include('both tlsCert and tlsKey');
  });
});
