import type { ServiceRequest, ServiceResponse } from '../model/service.js';
import type { CallContext, ResponseEnd, TransportHandlers } from './transport.js';

/**
 * Answers a client's call as `TransportHandlers.onCall` does, without a promise. It does not throw. It tells `end` once,
 * maybe before it returns, or in the middle of other work: `end` takes note of the answer, and does the rest later.
 */
export type CallAnswerer = (request: ServiceRequest, context: CallContext, end: ResponseEnd) => void;

const answerers = new WeakMap<TransportHandlers['onCall'], CallAnswerer>();

/** The `onCall` of handlers that answer in this way. `answererOf` leads back. */
export function callHandler(answer: CallAnswerer): TransportHandlers['onCall'] {
  const onCall: TransportHandlers['onCall'] = (request, context) =>
    new Promise((resolve, reject) => answer(request, context, { resolve, reject }));
  answerers.set(onCall, answer);
  return onCall;
}

/**
 * Asks these handlers: without a promise if their `onCall` is from `callHandler`. Whoever has put another function in its
 * place, to trace calls say, sees them all.
 */
export function answererOf(handlers: Pick<TransportHandlers, 'onCall'>): CallAnswerer {
  const { onCall } = handlers;
  const answer = answerers.get(onCall);
  return (request, context, end) => {
    try {
      if (answer !== undefined && handlers.onCall === onCall) answer(request, context, end);
      else tellEnd(handlers.onCall(request, context), end);
    } catch (error) {
      end.reject(error);
    }
  };
}

/** Tells `end` how a promise has ended. */
export function tellEnd(answer: Promise<ServiceResponse>, end: ResponseEnd): void {
  answer.then(
    (response) => end.resolve(response),
    (error: unknown) => end.reject(error),
  );
}
