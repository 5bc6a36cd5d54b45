import type { ServiceRequest } from '../model/service.js';
import type { CallOptions } from './transport.js';

/** A small call that is sent with the handshake. It may reach the node although the dial fails. */
export interface EarlyCall {
  readonly request: ServiceRequest;
  readonly options: Pick<CallOptions, 'credential' | 'forwarded'>;
}

/** What the clients of lol pass to `ClientTransport.connect`. */
export interface ClientDialOptions {
  readonly signal?: AbortSignal;
  /** The caller aborts the dial in time, so the transport's default time limit does not apply. */
  readonly isBounded?: boolean;
  /** Only for a transport with `sendsEarly`, which may leave out any of them. See `ClientConnection.early`. */
  readonly early?: readonly EarlyCall[];
}
