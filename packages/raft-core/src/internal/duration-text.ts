/** For people: milliseconds in the largest unit of which there are at least two, such as `90 min`. */
export function durationText(milliseconds: number): string {
  const units = Object.entries({ d: 86_400_000, h: 3_600_000, min: 60_000, s: 1_000 });
  const [unit, size] = units.find(([, each]) => Math.round((10 * milliseconds) / each) >= 20) ?? ['ms', 1];
  return `${Math.round(milliseconds / size)} ${unit}`;
}
