import type { ServiceRequest, ServiceResponse } from '../model/service.js';
import type { CallContext, ResponseEnd, TransportHandlers } from './transport.js';

/**
 * The callback form of `TransportHandlers.onCall`. Never throws. It settles `end` once, possibly synchronously or in
 * the middle of other work, so `end` should only record the response and defer anything else.
 */
export type CallAnswerer = (request: ServiceRequest, context: CallContext, end: ResponseEnd) => void;

const answerers = new WeakMap<TransportHandlers['onCall'], CallAnswerer>();

/** Wraps a `CallAnswerer` as an `onCall` handler. `answererOf` unwraps it. */
export function callHandler(answer: CallAnswerer): TransportHandlers['onCall'] {
  const onCall: TransportHandlers['onCall'] = (request, context) =>
    new Promise((resolve, reject) => answer(request, context, { resolve, reject }));
  answerers.set(onCall, answer);
  return onCall;
}

/**
 * Returns the callback form of `handlers.onCall`, which needs no promise if that came from `callHandler`. If `onCall`
 * is replaced, for example for tracing, the replacement sees all calls.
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

/** Settles `end` with the result of a promise. */
export function tellEnd(answer: Promise<ServiceResponse>, end: ResponseEnd): void {
  answer.then(
    (response) => end.resolve(response),
    (error: unknown) => end.reject(error),
  );
}
