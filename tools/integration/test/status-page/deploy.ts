import { quickProgram } from '@lolraft/tool-process-kit';
import type { Nodes } from './nodes.js';

/** The name of a migration that fails. */
export const BAD = '<img src=x>bad';

/** Starts a node with the build of `deploy-main.ts` that has these migrations. */
export async function startBuild(nodes: Nodes, id: string, ...migrations: string[]): Promise<void> {
  const program = await quickProgram(new URL('./deploy-main.js', import.meta.url));
  const members = JSON.stringify(Object.fromEntries(nodes.ids.map((each) => [each, nodes.node(each).address])));
  const { httpPort, dataDir } = nodes.node(id);
  await nodes.start(id, [process.execPath, program, id, String(httpPort), members, dataDir, ...migrations]);
}
