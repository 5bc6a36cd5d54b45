import {
  answererOf,
  callHandler,
  type ResponseEnd,
  type ServiceResponse,
  type Transport,
  type TransportHandlers,
} from '@lolraft/raft-core';
import type { Check } from '@lolraft/service-kit';
import type { FileProblems } from './security.js';

/** The wire format's limit on the value of a setting. */
const MAX_TEXT = 1024;

/**
 * Adds a node's problems to the `settings` of its status responses: file problems under the name `files`, and the
 * app's problems under the name `notes`.
 */
export function tellInStatus<T extends Transport>(transport: T, files: FileProblems, notes: readonly Check[] = []): T {
  const start = transport.start.bind(transport);
  const noted = (response: ServiceResponse): ServiceResponse => {
    if (response.type !== 'status') return response;
    const { status } = response;
    const problems = [
      { name: 'files', value: files.text ?? '' },
      { name: 'notes', value: notes.flatMap((note) => note.problem() ?? []).join('; ') },
    ].flatMap(({ name, value }) => (value === '' ? [] : { name, value: value.slice(0, MAX_TEXT) }));
    return { ...response, status: { ...status, settings: [...status.settings, ...problems] } };
  };
  const noting = (end: ResponseEnd): ResponseEnd => ({
    resolve: (response) => end.resolve(noted(response)),
    reject: (error) => end.reject(error),
  });
  const telling = (handlers: TransportHandlers): TransportHandlers => {
    const answer = answererOf(handlers);
    const onCall = callHandler((request, context, end) =>
      answer(request, context, request.type === 'status' ? noting(end) : end),
    );
    return { ...handlers, onCall };
  };
  return Object.assign(transport, {
    start: (...[identity, handlers]: Parameters<Transport['start']>) => start(identity, telling(handlers)),
  });
}
