import type { DataPort } from '@lolraft/transport-kit/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { hidesKeys } from '../src/internal.js';

describe('the keys on the status page', () => {
  const port: DataPort = {
    name: 'the port',
    hosts: ['127.0.0.1'],
    tls: undefined,
    hasPolicy: false,
    acceptsPeers: true,
    insecure: false,
    optionNames: { tls: '', authority: '', policy: '', insecure: '' },
  };

  it('are shown if all who can open the page may read data', () => {
    expect(hidesKeys([port], '9464')).to.equal(false);
    expect(hidesKeys([{ ...port, insecure: true }], '0.0.0.0:9464')).to.equal(false);
  });

  it('are hidden if callers need a credential, or if only the page is on the network', () => {
    expect(hidesKeys([{ ...port, hasPolicy: true, insecure: true }], '9464')).to.equal(true);
    expect(hidesKeys([{ ...port, tls: { require: 'everybody' } }], '9464')).to.equal(true);
    expect(hidesKeys([{ ...port, hosts: ['0.0.0.0'], tls: { ca: 'ca.pem' } }], '9464')).to.equal(true);
    expect(hidesKeys([port], '0.0.0.0:9464')).to.equal(true);
  });
});
