import type { ServiceRequest, ServiceResponse } from '../model/service.js';
import type { CallContext, ResponseEnd, TransportHandlers } from './transport.js';

/**
 * The callback form of `TransportHandlers.onCall`. Never throws. It settles `end` once, possibly synchronously or in
 * the middle of other work, so `end` should only record the response and defer anything else.
 */
export type CallResponder = (request: ServiceRequest, context: CallContext, end: ResponseEnd) => void;

const responders = new WeakMap<TransportHandlers['onCall'], CallResponder>();

/** Wraps a `CallResponder` as an `onCall` handler. `responderOf` unwraps it. */
export function callHandler(respond: CallResponder): TransportHandlers['onCall'] {
  const onCall: TransportHandlers['onCall'] = (request, context) =>
    new Promise((resolve, reject) => respond(request, context, { resolve, reject }));
  responders.set(onCall, respond);
  return onCall;
}

/**
 * Returns the callback form of `handlers.onCall`, which needs no promise if that came from `callHandler`. If `onCall`
 * is replaced, for example for tracing, the replacement sees all calls.
 */
export function responderOf(handlers: Pick<TransportHandlers, 'onCall'>): CallResponder {
  const { onCall } = handlers;
  const respond = responders.get(onCall);
  return (request, context, end) => {
    try {
      if (respond !== undefined && handlers.onCall === onCall) respond(request, context, end);
      else settleEnd(handlers.onCall(request, context), end);
    } catch (error) {
      end.reject(error);
    }
  };
}

/** Settles `end` with the result of a promise. */
export function settleEnd(result: Promise<ServiceResponse>, end: ResponseEnd): void {
  result.then(
    (response) => end.resolve(response),
    (error: unknown) => end.reject(error),
  );
}
