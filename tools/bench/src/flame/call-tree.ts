import { type CpuProfile, IDLE, locationOf, type ProfileNode, selfTimes } from '../profile/cpu-profile.js';
import { classifier } from './categories.js';
import type { Frame, ProcessGraph } from './model.js';

/** The call tree of a profile from `parseProfile`, widest frames first, without idle time and unsampled frames. */
export function processGraph(name: string, profile: CpuProfile): ProcessGraph {
  const byId = new Map(profile.nodes.map((node) => [node.id, node]));
  const times = selfTimes(profile);
  const categoryOf = classifier(profile.nodes.map(({ callFrame }) => callFrame));
  const isIdle = (node: ProfileNode): boolean => node.callFrame.functionName === IDLE;
  const timeOf = (nodes: readonly ProfileNode[]): number =>
    nodes.reduce((sum, { id }) => sum + (times.get(id) ?? 0), 0);

  /** V8 can have several nodes for one function under one caller. They become one frame. */
  const merge = (nodes: readonly ProfileNode[]): Pick<Frame, 'value' | 'children'> => {
    const callees = new Map<string, [ProfileNode, ...ProfileNode[]]>();
    for (const id of nodes.flatMap((node) => node.children ?? [])) {
      const node = byId.get(id);
      if (node === undefined || isIdle(node)) continue;
      const { functionName, url, lineNumber, columnNumber } = node.callFrame;
      const key = JSON.stringify([functionName, url, lineNumber, columnNumber]);
      const same = callees.get(key);
      if (same === undefined) callees.set(key, [node]);
      else same.push(node);
    }
    const children = [...callees.values()]
      .map((same): Frame => {
        const [{ callFrame }] = same;
        const shown = callFrame.functionName || '(anonymous)';
        return { name: shown, location: locationOf(callFrame), category: categoryOf(callFrame), ...merge(same) };
      })
      .filter(({ value }) => value > 0)
      .sort((a, b) => b.value - a.value);
    return { value: children.reduce((sum, { value }) => sum + value, timeOf(nodes)), children };
  };

  const root: Frame = { name: 'all', location: '', category: 'node', ...merge(profile.nodes.slice(0, 1)) };
  return { name, idle: timeOf(profile.nodes.filter(isIdle)), root };
}
