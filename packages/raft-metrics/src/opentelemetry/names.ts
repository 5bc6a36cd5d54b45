import type { MetricDefinition, Unit } from '../definition/metric.js';

const UNITS: Readonly<Record<NonNullable<Unit>, string>> = {
  seconds: 's',
  bytes: 'By',
  entries: '{entry}',
  messages: '{message}',
};

/** The UCUM unit, as OpenTelemetry requires. Empty for a unitless metric: `1` would make exporters call it a ratio. */
export function unitOf({ unit }: MetricDefinition): string {
  return unit === undefined ? '' : UNITS[unit];
}

/**
 * The OpenTelemetry name: dots in the namespace, and no `_total`, which Prometheus exporters add. It keeps the unit
 * suffix, because only some exporters add a missing one. So every exporter produces the name that the dashboards and
 * rules use.
 */
export function nameOf({ name, type }: MetricDefinition): string {
  return (type === 'counter' ? name.replace(/_total$/, '') : name).replace(/^lol_raft_/, 'lol.raft.');
}
