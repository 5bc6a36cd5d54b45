// Three nodes run 100 groups: each customer has a log and a counter of its own. Run it twice: the counters go on.
import { text } from 'node:stream/consumers';
import { jsonCodec, start, type StoredSnapshot, typedApp } from 'lolraft';

const codec = jsonCodec<number, number, null>(); // command, response, query

class Counter {
  #total = 0;
  apply = (add: number): number => (this.#total += add);
  query = (): number => this.#total;

  snapshot() {
    const bytes = Buffer.from(String(this.#total));
    return { read: () => [bytes] };
  }

  async install(snapshot?: StoredSnapshot): Promise<void> {
    this.#total = snapshot === undefined ? 0 : Number(await text(snapshot.read()));
  }
}

const members = { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002', n3: 'ws://127.0.0.1:7003' };
const app = () => typedApp(new Counter(), codec); // Each replica gets an instance.
// With the option groups, the groups of former runs start again.
const startNode = (id: string) => start({ id, cluster: 'many-groups', members, app, groups: [], timeout: '1m' });
await using n1 = await startNode('n1');
await using n2 = await startNode('n2');
await using n3 = await startNode('n3');
console.log(`n3 starts with ${n3.listGroups().length - 1} groups beside main`);

// A group that exists stays as it is. The other nodes create their replicas by themselves.
const customers = Array.from({ length: 100 }, (_, i) => `customer-${i}`);
await Promise.all(customers.map((customer) => n1.createGroup(customer)));
const orders = await Promise.all(customers.map((customer) => n2.group(customer).write(1)));
console.log(`100 customers have ${orders.reduce((sum, { value }) => sum + value, 0)} orders`);

const isOnN3 = () => n3.listGroups().some(({ id }) => id === 'customer-7');
await n3.leaveGroup('customer-7');
// A node calls any group, also one of which it has no replica.
console.log(`customer-7 has ${await n3.group('customer-7').read(null)} of them; on n3: ${isOnN3()}`);

await n3.joinGroup('customer-7');
console.log(`customer-7 is back; on n3: ${isOnN3()}`);
