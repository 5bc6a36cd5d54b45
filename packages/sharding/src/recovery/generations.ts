/** A host's stored record of directory recoveries. Each recovery begins a generation. */
export interface HostGenerations {
  /** The highest generation that the host knows to have begun. The directory of an earlier one has been replaced. */
  readonly latest: number;
  /** The generations whose recoveries have inspected the host. Such a recovery may never have ended. */
  readonly inspectedFor: readonly number[];
  /** Whether the host has replicas from any map. */
  readonly hasReplicas: boolean;
  readonly isExcluded: boolean;
}

/**
 * Rule 24: whether the host has replicas that this generation has not seen. The rebuilt map has no tombstones for them,
 * their logs may conflict with those of the recovered groups, and they may be the last copy of some keys.
 */
export function isExcludedBy(host: HostGenerations, generation: number): boolean {
  return host.isExcluded || (host.hasReplicas && generation > host.latest && !host.inspectedFor.includes(generation));
}

/** The date orders two recoveries that have no survivor in common. */
export function nextGeneration(survivors: readonly HostGenerations[]): number {
  return Math.max(Date.now(), ...survivors.map(({ latest, inspectedFor }) => Math.max(latest, ...inspectedFor) + 1));
}
