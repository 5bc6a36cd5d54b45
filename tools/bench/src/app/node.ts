// One node of an app, with the defaults of `start`. Arguments: the id, the folder, the members and more options as
// JSON, and optionally the folder of a user's compiled module.
import { loadModule } from '../module/load.js';

const [id = '', folder = '', members = '', more = '{}', compiled] = process.argv.slice(2);
const options = { id, folder, members: JSON.parse(members) as Record<string, string>, ...(JSON.parse(more) as object) };
if (compiled === undefined) {
  // Imported here, so that the node of a user's app loads only the user's copy of lolraft.
  const [{ start }, { store }] = await Promise.all([import('lolraft'), import('./store.js')]);
  await start({ ...options, app: store });
} else {
  await (await loadModule(compiled)).start(options);
}
