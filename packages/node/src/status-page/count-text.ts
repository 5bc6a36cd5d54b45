/** An integer such as `1,234`. A node makes a report at its start, which `toLocaleString` would slow by 10 ms. */
export function countText(count: number): string {
  return String(count).replaceAll(/\B(?=(\d{3})+$)/g, ',');
}
