import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import type { Log } from '../src/log/log.js';
import { NodeSecurity } from '../src/security/node-security.js';

describe('a file that changes between its first read and the start of the watch', () => {
  let folder = '';
  let security: NodeSecurity;
  const log = { info: () => undefined, error: () => undefined } as unknown as Log;
  beforeEach(() => void (folder = mkdtempSync(`${tmpdir()}/lol-security-`)));
  afterEach(async () => {
    await security.close();
    rmSync(folder, { recursive: true });
  });

  it('is reloaded, if it is a certificate', async () => {
    const authority = new Authority('ours');
    const [tlsCert, tlsKey] = [`${folder}/cert`, `${folder}/key`];
    const publish = (): string => {
      const { cert, key } = authority.issue('n1');
      writeFileSync(tlsCert, cert);
      writeFileSync(tlsKey, key);
      return cert;
    };
    publish();
    security = new NodeSecurity({ tlsCert, tlsKey, handlesSignals: false });
    const next = publish();
    security.watch('n1', log);
    await until(() => String(security.tls?.cert).trim() === next.trim(), 'the new certificate is in use');
  });

  it('is reloaded, if it is the access file', async () => {
    const accessFile = `${folder}/access`;
    writeFileSync(accessFile, 'anonymous admin\n');
    security = new NodeSecurity({ accessFile, handlesSignals: false });
    expect(security.access?.anonymous).to.not.equal(undefined);
    writeFileSync(accessFile, '');
    security.watch('n1', log);
    await until(() => security.access?.anonymous === undefined, 'the grant is withdrawn');
  });
});
