import { start } from 'lolraft';
import * as apps from './apps.js';

const { name, ...options } = JSON.parse(process.argv[2]!) as {
  name: 'calls';
  id: string;
  members: Record<string, string>;
};
await start({
  ...options,
  app: apps[name],
  onError: (error, call) =>
    console.error(`onError ${call.kind} ${call.name}: ${JSON.stringify((error as Error).stack)}`),
});
console.log('"msg":"ready"');
