import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MemoryStorage } from '@lolraft/storage-memory';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { ShardHost } from '../../src/index.js';
import { mapApp } from '../support/map-app.js';
import { freePorts } from '@lolraft/tool-process-kit';

describe('ShardHost.start', () => {
  it('warns once of each option that only start has, and names start', async () => {
    const [port] = await freePorts(1);
    const lines: string[] = [];
    const { warn } = console;
    console.warn = (line: string) => lines.push(line);
    try {
      await using _host = await ShardHost.start({
        id: 'h1',
        initial: 'new',
        cluster: { name: 'options', token: '' },
        members: [{ id: 'h1', address: `ws://127.0.0.1:${port}` }],
        transport: new WsTransport({ listen: `127.0.0.1:${port}` }),
        clients: new WsClientTransport(),
        storage: new MemoryStorage(),
        app: mapApp,
        log: () => undefined,
        ...{ bootstrap: 'manual', http: 0 },
      });
    } finally {
      console.warn = warn;
    }
    expect(lines).to.have.length(2);
    expect(lines[0]).to.include('ShardHost.start has no option "bootstrap"').and.include('use start()');
    expect(lines[1]).to.include('ShardHost.start has no option "http"');
  });
});
