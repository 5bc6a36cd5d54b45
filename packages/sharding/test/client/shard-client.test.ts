import { RaftClient } from '@lolraft/raft-client';
import {
  type CallOptions,
  type ClientConnection,
  type ClientTransport,
  groupId,
  type ServiceRequest,
  type ServiceResponse,
  UnavailableError,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MovedHosts } from '../../src/client/moved-hosts.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';
import { ShardClient } from '../../src/index.js';
import { SharedConnections } from '../../src/client/shared-connections.js';
import { mapCodec } from '../support/map-app.js';
import { MapService } from '../support/service.js';

/** Counts connections, and may drop the responses to writes. */
class Tap implements ClientTransport {
  dials = 0;
  closed = 0;
  losesResponses = false;
  readonly #inner: ClientTransport;

  constructor(inner: ClientTransport) {
    this.#inner = inner;
  }

  async connect(address: string, options?: { readonly signal?: AbortSignal }): Promise<ClientConnection> {
    this.dials++;
    const connection = await this.#inner.connect(address, options);
    return {
      closed: connection.closed,
      call: async (request: ServiceRequest, options?: CallOptions): Promise<ServiceResponse> => {
        const response = await connection.call(request, options);
        if (this.losesResponses && request.type === 'write') throw new UnavailableError('response lost', 'unknown');
        return response;
      },
      stream: (request, options) => connection.stream(request, options),
      close: () => {
        this.closed++;
        return connection.close();
      },
    };
  }
}

describe('a client of shards', function () {
  this.timeout(60_000);

  const append = mapCodec.command.encode({ op: 'append', key: 'a', value: 'x' });

  it('does not send a command elsewhere that may have been applied', async () => {
    await using service = await new MapService(['h1']).start();
    const tap = new Tap(service.network.client());
    await using client = new ShardClient({ ...service.connection(), transport: tap, session: false });
    await service.write({ op: 'append', key: 'a', value: 'x' });
    tap.losesResponses = true;
    const error = await client.write('a', append).catch((thrown: unknown) => thrown);
    expect(error).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
    expect(await service.get('a')).to.equal('xx');
  });

  it('copies a command before it has a map', async () => {
    await using service = await new MapService(['h1']).start();
    await using client = new ShardClient(service.connection());
    const buffer = append.slice();
    const written = client.write('a', buffer);
    buffer.set(mapCodec.command.encode({ op: 'append', key: 'a', value: 'y' }));
    await written;
    expect(await service.get('a')).to.equal('x');
  });

  it('withdraws no command from a group that may have applied it', async () => {
    await using service = await new MapService(['h1']).start();
    const tap = new Tap(service.network.client());
    await using client = new RaftClient({ ...service.connection(), transport: tap });
    tap.losesResponses = true;
    const written = client.write(append);
    await service.until(async () => (await service.get('a')) === 'x', 'the command is applied');
    client.withdraw(new UnavailableError('withdrawn', 'not_applied'), () => true);
    tap.losesResponses = false;
    await written;
    expect(await service.get('a')).to.equal('x');
  });

  it('reaches the groups through a tunnel, if no address of the map can be dialled', async () => {
    await using service = await new MapService(['h1']).start();
    const inner = service.network.client();
    const transport: ClientTransport = {
      connect: (address, options) => inner.connect(address === 'mem:tunnel' ? 'mem:h1' : 'mem:nobody', options),
    };
    await using client = new ShardClient({ ...service.connection('tunnel'), transport });
    await client.write('a', append);
    expect(await service.get('a')).to.equal('x');
  });

  it('follows a host to its new address if the map has had a dead one', async () => {
    await using service = await new MapService(['h1']).start();
    const inner = service.network.client();
    const transport: MovedHosts = new MovedHosts(inner, () => transport.learn(at('mem:h1')));
    const at = (address: string) => ({ ...EMPTY_MAP, hosts: { h1: { address } } });
    transport.learn(at('mem:dead'));
    const connection = await transport.connect('mem:dead');
    expect(await connection.call({ type: 'status', group: groupId('main') })).to.have.nested.property(
      'status.id',
      'h1',
    );
    await connection.close();
  });

  it("fails at the caller's deadline, and reports that nothing was applied", async () => {
    await using service = new MapService(['h1']);
    const error = await service.client.write('a', append, { timeout: 50 }).catch((thrown: unknown) => thrown);
    expect(error).to.include({ code: 'DEADLINE_EXCEEDED', outcome: 'not_applied' });
    const signal = AbortSignal.abort();
    const aborted = await service.client.write('a', append, { signal }).catch((thrown: unknown) => thrown);
    expect(aborted).to.include({ code: 'ABORTED', outcome: 'not_applied' });
  });

  it('shares connections among clients, except one that a client has released', async () => {
    await using service = await new MapService(['h1']).start();
    const tap = new Tap(service.network.client());
    const shared = new SharedConnections(tap);
    const [first, second] = await Promise.all([shared.connect('mem:h1'), shared.connect('mem:h1')]);
    expect(tap.dials).to.equal(1);
    await first.close();
    await first.closed;
    expect(tap.closed, 'the other one goes on').to.equal(0);
    expect((await second.call({ type: 'status', group: 'directory' as never })).type).to.equal('status');
    const third = await shared.connect('mem:h1');
    expect(tap.dials).to.equal(2);
    await Promise.all([second.close(), second.close(), third.close()]);
    expect(tap.closed).to.equal(2);
    const refused = await shared.connect('mem:nobody').catch((thrown: unknown) => thrown);
    expect(refused).to.include({ code: 'UNAVAILABLE' });
    const aborted = await shared.connect('mem:h1', { signal: AbortSignal.abort() }).catch((thrown: unknown) => thrown);
    expect(aborted).to.include({ code: 'ABORTED' });
  });
});
