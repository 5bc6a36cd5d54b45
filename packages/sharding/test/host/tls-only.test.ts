import { expect } from 'chai';
import { describe, it } from 'mocha';
import { tlsOnly } from '../../src/host/tls-only.js';

describe('the client of a host with TLS', () => {
  it('dials no address without TLS', async () => {
    const transport = tlsOnly({ connect: (address) => Promise.reject(new Error(`dialled ${address}`)) });
    const outcomeOf = (address: string): Promise<unknown> => transport.connect(address).catch(String);
    for (const address of ['wss://n1:1', 'grpcs://n1:1']) expect(await outcomeOf(address)).to.include('dialled');
    for (const address of ['ws://n1:1', 'grpc://n1:1']) expect(await outcomeOf(address)).to.include('does not connect');
  });
});
