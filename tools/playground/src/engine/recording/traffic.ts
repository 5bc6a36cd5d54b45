import { parseEnvelopeGroup } from '@lolraft/raft-core/internal';
import type { SimClient, BaseSimCluster } from '@lolraft/raft-testkit';
import { groupNameOf } from '@lolraft/raft-testkit/internal';
import { CLIENT, type MessageView } from '../../model.js';
import { describeMessage } from './describe.js';

const CALL_NAMES: Partial<Record<string, string>> = {
  query: 'read',
  takeSnapshot: 'snapshot',
  changeMembership: 'membership',
};

/** The messages of one group that are on their way. Their ids count up, so a repeated run has the same ones. */
export class Traffic {
  readonly #cluster: BaseSimCluster;
  readonly #messages = new Map<number, { readonly view: MessageView; readonly drop: (() => void) | undefined }>();
  #lastId = 0;

  constructor(cluster: BaseSimCluster, group: number, canDrop: boolean) {
    this.#cluster = cluster;
    cluster.network.onPacket = (packet) => {
      const { from, to, arrivesAt } = packet;
      for (const envelope of packet.envelopes) {
        const { message } = envelope;
        if (envelope.group !== '' && parseEnvelopeGroup(envelope.group).group !== groupNameOf(group)) continue;
        const term = 'term' in message && message.term > 0 ? message.term : undefined;
        const drop = (): void => {
          packet.envelopes = packet.envelopes.filter((other) => other !== envelope);
        };
        this.#add({ from, to, arrivesAt, term, ...describeMessage(message) }, canDrop ? drop : undefined);
      }
    };
  }

  /** Also shows the calls of this client. */
  watch(client: SimClient): void {
    client.onMessage = (node, { call, part, arrivesAt }) => {
      const isResponse = part !== 'request';
      const [from, to] = isResponse ? [node, CLIENT] : [CLIENT, node];
      const text = `${CALL_NAMES[call] ?? call} ${part}`;
      this.#add({
        from,
        to,
        arrivesAt,
        term: undefined,
        kind: 'client',
        isResponse,
        isRefusal: part === 'error',
        text,
      });
    };
  }

  drop(id: number): void {
    this.#messages.get(id)?.drop?.();
    this.#messages.delete(id);
  }

  inFlight(): MessageView[] {
    const views: MessageView[] = [];
    for (const { view } of this.#messages.values()) {
      if (view.arrivesAt > this.#cluster.now) views.push(view);
      else this.#messages.delete(view.id);
    }
    return views;
  }

  #add(message: Omit<MessageView, 'id' | 'sentAt' | 'canDrop'>, drop?: () => void): void {
    const id = ++this.#lastId;
    this.#messages.set(id, { view: { id, sentAt: this.#cluster.now, canDrop: drop !== undefined, ...message }, drop });
  }
}
