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

/** As long as the value of a setting may be on the wire. */
const MAX_TEXT = 1024;

/**
 * Has a node tell what is wrong with its files to whoever asks for its status: among the settings that are not as they should be, under
 * the name `files`. The problems of its app are there too, under the name `notes`.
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
