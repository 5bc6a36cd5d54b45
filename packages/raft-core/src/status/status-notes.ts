import type { ServiceResponse } from '../model/service.js';
import { callHandler, responderOf } from '../ports/call-handler.js';
import type { ResponseEnd, Transport, TransportHandlers } from '../ports/transport.js';

/** The wire format's limit on the value of a setting. */
const MAX_TEXT = 1024;

/**
 * Adds a node's problems to the `settings` of its status responses: file problems under the name `files`, and the
 * app's problems under the name `notes`.
 */
export function reportProblemsInStatus<T extends Transport>(
  transport: T,
  notes: readonly { problem(): string | undefined }[] = [],
  files?: { readonly text: string | undefined },
): T {
  const start = transport.start.bind(transport);
  const withProblems = (response: ServiceResponse): ServiceResponse => {
    if (response.type !== 'status') return response;
    const { status } = response;
    const problems = [
      { name: 'files', value: files?.text ?? '' },
      { name: 'notes', value: notes.flatMap((note) => note.problem() ?? []).join('; ') },
    ].flatMap(({ name, value }) => (value === '' ? [] : { name, value: value.slice(0, MAX_TEXT) }));
    return { ...response, status: { ...status, settings: [...status.settings, ...problems] } };
  };
  const wrapEnd = (end: ResponseEnd): ResponseEnd => ({
    resolve: (response) => end.resolve(withProblems(response)),
    reject: (error) => end.reject(error),
  });
  const wrapHandlers = (handlers: TransportHandlers): TransportHandlers => {
    const handle = responderOf(handlers);
    const onCall = callHandler((request, context, end) =>
      handle(request, context, request.type === 'status' ? wrapEnd(end) : end),
    );
    return { ...handlers, onCall };
  };
  return Object.assign(transport, {
    start: (...[identity, handlers]: Parameters<Transport['start']>) => start(identity, wrapHandlers(handlers)),
  });
}
