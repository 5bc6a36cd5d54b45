import type { CarrierListener } from '@lolraft/transport-kit';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';

export interface UpgradeEvents {
  /** From now on, the connection belongs to the transport, and counts against its limits. */
  onConnection(socket: Socket): void;
  /** @param refusal The reason if the connection must not be upgraded. */
  onUpgrade(request: IncomingMessage, socket: Socket, head: Buffer, refusal?: string): void;
}

/** The HTTP server from which a listener gets its connections: its own, or the user's. */
export type UpgradeSource = Pick<CarrierListener, 'listen' | 'reload' | 'close'>;
