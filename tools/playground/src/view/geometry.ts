export interface Point {
  readonly x: number;
  readonly y: number;
}

export const CENTER: Point = { x: 0, y: 0 };

/** The point at a fraction of a full turn, clockwise from the top. */
export function onCircle(radius: number, turn: number): Point {
  return { x: radius * Math.sin(2 * Math.PI * turn), y: -radius * Math.cos(2 * Math.PI * turn) };
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** How much of an interval has passed, from 0 to 1. */
export function progress(now: number, from: number, until: number): number {
  return until > from ? Math.min(1, Math.max(0, (now - from) / (until - from))) : 1;
}

export function translate({ x, y }: Point): string {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
}

/** A transform with its origin at `from` and its x axis towards `to`. */
export function towards(from: Point, to: Point): string {
  return `${translate(from)} rotate(${((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI).toFixed(1)})`;
}
