// Several groups in one process: each customer has a log and a counter of its own. `npm run example many-groups anna`
import { setTimeout as sleep } from 'node:timers/promises';
import { openStorage } from '@lolraft/data-directory';
import { type GroupOptions, RaftHost } from '@lolraft/raft-core';
import { WsTransport } from '@lolraft/transport-ws';

const [customer = 'anna', wish] = process.argv.slice(2);
const members = [{ id: 'n1', address: 'ws://127.0.0.1:7001' }];

function counter(): GroupOptions {
  let orders = 0;
  const result = () => new TextEncoder().encode(`${orders}`);
  return {
    app: {
      apply: (commands) => commands.map(() => (orders++, result())),
      query: result,
      install: () => void (orders = 0),
    },
  };
}

await using host = await RaftHost.start({
  ...{ id: 'n1', members, initial: 'new' as const, cluster: { name: 'shop', token: 'readme' } },
  groups: {}, // All of them are created while the host runs.
  storedGroups: counter, // How those of former runs start again.
  transport: new WsTransport({ listen: '127.0.0.1:7001' }),
  storage: await openStorage('data/many-groups'),
});

if (wish === 'remove') {
  await host.removeGroup(customer);
} else {
  const isKnown = host.listGroups().some(({ id }) => id === customer);
  const group = isKnown
    ? host.group(customer)
    : await host.createGroup(customer, { initial: 'new', members, ...counter() });
  while (group.status().role !== 'leader') await sleep(10);
  const { value } = await group.write(new Uint8Array());
  console.log(`order ${new TextDecoder().decode(value)} of ${customer}`);
}
const customers = host.listGroups().map(({ id }) => id);
console.log('customers:', customers.join(', ') || 'none');
