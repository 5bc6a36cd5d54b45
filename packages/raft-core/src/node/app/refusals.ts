// A refusal is a response like any other in the log, the sessions and the snapshots. The node that hands a response to
// its caller asks its own app whether it is one. So nothing is stored, and a retry or a forwarded write needs no more.
import type { RaftError } from '../../model/errors.js';
import type { RaftApp } from '../../ports/app.js';
import { unwrapResponse } from './app-responses.js';
import type { WriteCaller } from '../group/proposals.js';

export function isRefusal(app: RaftApp, response: Uint8Array | undefined): response is Uint8Array {
  return response !== undefined && app.isRefusal?.(response) === true;
}

/** Wraps a caller in this process, so that it gets a refusal as its `AppError`. */
export function rejectingRefusals(app: RaftApp, caller: WriteCaller): WriteCaller {
  if (app.isRefusal === undefined) return caller;
  return {
    reject: (error) => caller.reject(error),
    resolve: (result) => {
      try {
        if (isRefusal(app, result.value)) unwrapResponse(result.value);
      } catch (error) {
        caller.reject(error as RaftError);
        return;
      }
      caller.resolve(result);
    },
  };
}
