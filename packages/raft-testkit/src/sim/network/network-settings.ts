/** How a simulated network behaves. Times are simulated milliseconds, probabilities are in [0, 1]. */
export interface NetworkSettings {
  /** One-way delay, drawn for each message. */
  readonly delayMin: number;
  readonly delayMax: number;
  /** The probability of an additional delay of up to `tailMax`. */
  readonly tailChance: number;
  readonly tailMax: number;
  /** The probability that a message is lost on a live connection, as by a full queue. */
  readonly loss: number;
  /** The probability of losing a host beat that lists a group as awake. Default: 0. */
  readonly beatLoss?: number;
  /**
   * The probabilities of reordering within a class, and of duplication. The transport contract allows neither, but
   * Raft tolerates both, so the driver should too.
   */
  readonly disorder: number;
  readonly duplication: number;
  /** The duration of a dial, and the interval between failed dials. */
  readonly dialMin: number;
  readonly dialMax: number;
  /** The longest time that each end takes to notice a broken connection. */
  readonly noticeMax: number;
  /** The idle timeout of a connection on a cut link. */
  readonly silence: number;
}

export const QUIET_NETWORK: NetworkSettings = {
  delayMin: 0.3,
  delayMax: 1.5,
  tailChance: 0,
  tailMax: 0,
  loss: 0,
  disorder: 0,
  duplication: 0,
  dialMin: 1,
  dialMax: 20,
  noticeMax: 2,
  silence: 1_000,
};

/** The fastest simulated clock runs at this rate. */
const MAX_CLOCK_RATE = 1.25;

/** Milliseconds on a host's clock within which a running peer that can reach the host is connected to it. */
export function redialTimeOf({ dialMax, delayMax, tailChance, tailMax }: NetworkSettings): number {
  return Math.ceil(MAX_CLOCK_RATE * (dialMax + delayMax + (tailChance > 0 ? tailMax : 0)));
}
