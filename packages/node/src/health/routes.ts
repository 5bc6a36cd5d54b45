import { setImmediate as nextTurn } from 'node:timers/promises';
import type { HttpResponse, HttpRequest, Route } from '../http/route.js';
import { type CheckResult, checkReport, isPassed } from './check.js';
import type { Health } from './health.js';

/** `/livez` and `/readyz`, which respond with 200 or 503. The body lists all checks on failure or with `?verbose`. */
export function healthRoutes(health: Health): Route[] {
  return [route('livez', () => health.live()), route('readyz', () => health.ready())];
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
