import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Problem, problemLine } from '@lolraft/raft-client/internal';
import { printable } from '@lolraft/raft-core/internal';
import type { HttpResponse, HttpRequest, Route } from '../http/route.js';
import { type CheckResult, checkReport, isPassed } from './check.js';
import type { Health } from './health.js';

/** `/livez` and `/readyz`, which respond with 200 or 503. The body lists all checks on failure or with `?verbose`. */
export function healthRoutes(health: Health): Route[] {
  return healthRoutesWith(health, () => []);
}

/** `/readyz` also lists the problems of the cluster. They never fail it: every node has the same ones. */
export function healthRoutesWith(health: Health, problems: () => readonly Problem[]): Route[] {
  const ready = (): CheckResult[] => [...health.ready(), ...problems().map(resultOf)];
  return [route('livez', () => health.live()), route('readyz', ready)];
}

function resultOf(problem: Problem): CheckResult {
  const { severity, kind, subject } = problem;
  const name = [severity, kind, subject ?? []].flat().join('/');
  // A peer chooses part of the text, and must not forge a line.
  return { name, problem: printable(problemLine(problem)), isNote: true };
}

function route(endpoint: string, runChecks: () => readonly CheckResult[]): Route {
  return {
    method: 'GET',
    path: `/${endpoint}`,
    handle: async ({ query }: HttpRequest): Promise<HttpResponse> => {
      // Queue behind pending work, so that a stalled event loop produces no response.
      await nextTurn();
      const results = runChecks();
      const passes = isPassed(results);
      const body = passes && !query.has('verbose') ? 'ok' : checkReport(endpoint, results);
      return { status: passes ? 200 : 503, body };
    },
  };
}
