// Settings that many programs share. A change names the version that it replaces, so no change is overwritten unseen.
// Nodes: config-store n1. A client in another terminal: config-store get colour, and config-store set colour blue.
import { AppError, connect, defineApp, start, Table } from 'lolraft';

interface Setting {
  readonly value: string;
  readonly version: number;
}

const config = defineApp({
  name: 'config',
  state: () => ({ settings: new Table<string, Setting>() }),
  commands: {
    /** `version` is 0 for a new setting. */
    set({ settings }, { key, value, version }: Setting & { key: string }) {
      const present = settings.get(key)?.version ?? 0;
      if (version !== present) throw new AppError('CHANGED', `${key} has version ${present} by now`);
      const setting = { value, version: present + 1 };
      settings.set(key, setting);
      return setting;
    },
  },
  queries: {
    get: ({ settings }, key: string) => settings.get(key),
    all: ({ settings }) => new Map(settings),
  },
});

const members = { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002', n3: 'ws://127.0.0.1:7003' };
const [, , command = 'n1', key = '', value = ''] = process.argv;
if (command === 'get' || command === 'set') {
  const client = connect(config, Object.values(members), { timeout: 60_000 });
  const old = await client.queries.get(key);
  const setting = command === 'get' ? old : await client.commands.set({ key, value, version: old?.version ?? 0 });
  console.log(setting === undefined ? `${key} is not set` : `${key} = ${setting.value} (version ${setting.version})`);
  await client.close();
} else {
  const node = await start({ id: command, members, app: config });
  console.log(`${command} runs`);
  let known = new Map<string, Setting>();
  for await (const settings of node.watch.all()) {
    for (const [name, setting] of settings)
      if (known.get(name)?.version !== setting.version) console.log(`${command}: ${name} is now ${setting.value}`);
    known = settings;
  }
}
