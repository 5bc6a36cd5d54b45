import { InvalidArgumentError } from '@lolraft/raft-core';
import { HttpError, type Route } from './route.js';

export interface Match {
  readonly route: Route;
  readonly parameters: Readonly<Record<string, string>>;
}

interface Compiled {
  readonly route: Route;
  readonly segments: readonly string[];
}

const isParameter = (segment: string): boolean => segment.startsWith(':');

/** The path without parameter names. Routes of the same shape match the same paths. */
const shape = ({ segments }: Compiled): string => segments.map((s) => (isParameter(s) ? ':' : s)).join('/');

/** Finds the route of a request, by the segments of its path. */
export class Router {
  #routes: readonly Compiled[] = [];

  /** @throws {InvalidArgumentError} if two routes match the same requests. */
  constructor(routes: readonly Route[]) {
    this.add(routes);
  }

  /** Adds all routes or none. @throws {InvalidArgumentError} if two routes match the same requests. */
  add(routes: readonly Route[]): void {
    const all = [...this.#routes, ...routes.map((route) => ({ route, segments: route.path.split('/') }))];
    const known = new Set<string>();
    for (const compiled of all) {
      const key = `${compiled.route.method} ${shape(compiled)}`;
      if (!compiled.route.path.startsWith('/') || known.has(key))
        throw new InvalidArgumentError(`the route ${compiled.route.method} ${compiled.route.path} is defined twice`);
      known.add(key);
    }
    this.#routes = all;
  }

  /**
   * Literal segments win over parameters.
   * @throws {HttpError} 404, or 503 if `isStarting` returns true; 405 with the allowed methods.
   */
  find(method: string, path: string, isStarting?: () => boolean): Match {
    const segments = decoded(path);
    const matching = this.#routes.filter(({ segments: wanted }) => matches(wanted, segments));
    if (matching.length === 0 && isStarting?.() === true)
      throw new HttpError(503, 'the node is starting: try again', { 'retry-after': '1' });
    if (matching.length === 0) throw new HttpError(404, 'there is nothing here');
    const wanted = method === 'HEAD' ? 'GET' : method;
    const [found] = matching
      .filter(({ route }) => route.method === wanted)
      .sort((a, b) => a.segments.filter(isParameter).length - b.segments.filter(isParameter).length);
    if (found === undefined) {
      const methods = new Set(matching.flatMap(({ route: r }) => (r.method === 'GET' ? ['GET', 'HEAD'] : [r.method])));
      throw new HttpError(405, `${method} is not allowed here`, { allow: [...methods].join(', ') });
    }
    const parameters: Record<string, string> = {};
    for (const [i, segment] of found.segments.entries())
      if (isParameter(segment)) parameters[segment.slice(1)] = segments[i] ?? '';
    return { route: found.route, parameters };
  }
}

function decoded(path: string): string[] {
  try {
    return path.split('/').map(decodeURIComponent);
  } catch {
    throw new HttpError(400, 'the path has invalid percent-encoding');
  }
}

function matches(wanted: readonly string[], segments: readonly string[]): boolean {
  return (
    wanted.length === segments.length &&
    wanted.every((segment, i) => (isParameter(segment) ? segments[i] !== '' : segment === segments[i]))
  );
}
