/** The page's style sheet. It is a module and no file, so that it is part of any bundle of a user's app. */
export const STYLE = `
:root {
  color-scheme: light dark;
  --page: #f5f6f8; --card: #fff; --line: #dde1e7; --text: #1b2129; --muted: #5a6472;
  --ok: #14703a; --warning: #8a5600; --error: #bd2130; --first: #2563d6; --second: #0b8a80;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #111419; --card: #1a1f26; --line: #303742; --text: #e5e9ef; --muted: #9ba6b4;
    --ok: #5fd08a; --warning: #edb74f; --error: #ff8589; --first: #7aa9ff; --second: #4fd6c4;
  }
}
* { box-sizing: border-box; margin: 0; padding: 0; }
body { background: var(--page); color: var(--text); font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
main { display: grid; grid-template-columns: minmax(0, 1fr); gap: 16px; }
main { max-width: 1160px; margin: auto; padding: 20px; }
header { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; gap: 0 16px; }
h1 { color: var(--tone); font-size: 22px; }
h2 { margin: 6px 0 8px; font-size: 16px; }
a { color: var(--first); }
ul { list-style: none; }
small, dt, th, .note { color: var(--muted); font-size: 13px; font-weight: 400; }
code, kbd { font: 13px ui-monospace, monospace; white-space: pre-wrap; unicode-bidi: isolate; }
kbd { padding: 1px 5px; border: 1px solid var(--line); border-radius: 4px; background: var(--page); }
nav { display: flex; justify-content: center; gap: 24px; }
.note { margin-top: 8px; }

.ok { --tone: var(--ok); }
.warning, .retryable { --tone: var(--warning); }
.error, .failed { --tone: var(--error); }
.unknown { --tone: var(--muted); }
.entries, .writes, .disk { --tone: var(--first); }
.reads { --tone: var(--second); }
.banner, .badge { background: color-mix(in srgb, var(--tone) 11%, var(--card)); }
.banner { padding: 12px 16px; border: 1px solid var(--tone); border-radius: 8px; }
.badge { padding: 2px 10px; border-radius: 12px; }
.badge { color: var(--tone); font-size: 13px; font-weight: 600; white-space: nowrap; }

section:empty, #lost, #paused, .lost #headline, .paused #headline { display: none; }
.lost #lost, .paused #paused { display: block; position: sticky; top: 8px; z-index: 1; }
.lost section, .paused section { filter: grayscale(1); opacity: .55; }

table, figure, dl > div, #problems ul { border: 1px solid var(--line); border-radius: 8px; background: var(--card); }
figure, dl > div, #problems li { padding: 12px 16px; }
#problems li { display: grid; grid-template-columns: 92px 1fr; gap: 4px 8px; place-items: start; }
#problems li + li, td { border-top: 1px solid var(--line); }
dl, #charts > div { display: grid; grid-template-columns: repeat(4, minmax(0, 1fr)); gap: 12px; }
dl:has(> :nth-child(6):last-child) { grid-template-columns: repeat(auto-fit, minmax(165px, 1fr)); }
dd { font-size: 20px; font-weight: 600; }

table { width: 100%; border-spacing: 0; font-variant-numeric: tabular-nums; }
th, td { padding: 8px 10px; text-align: left; }
td[data-label="Role"] { overflow-wrap: normal; }
th, .number { white-space: nowrap; }
.number { text-align: right; }
td .failed { color: var(--tone); }

figcaption { font-size: 14px; font-weight: 600; }
svg { display: block; width: 100%; height: 64px; margin-bottom: 8px; overflow: visible; }
path { fill: none; stroke: var(--tone); stroke-width: 2; stroke-linecap: round; stroke-linejoin: round; }
path { vector-effect: non-scaling-stroke; }
path.grid { stroke: var(--line); stroke-width: 1; }
figure ul { display: flex; flex-wrap: wrap; gap: 0 12px; font-size: 13px; }
figure li::before { content: '● '; color: var(--tone); }

@media (max-width: 820px) {
  main { gap: 12px; padding: 12px; }
  dl, #charts > div { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  figure, dl > div, #problems li { padding: 10px 12px; }
  #problems li { grid-template-columns: 1fr; }
  thead { display: none; }
  table, tbody { display: block; }
  tr { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 4px 8px; padding: 10px 12px; }
  tr + tr { border-top: 1px solid var(--line); }
  td, td.number { padding: 0; border: 0; text-align: left; white-space: normal; }
  td:first-child, td.wide { grid-column: span 2; }
  td:nth-child(2) { justify-self: end; }
  #moves td:nth-child(-n + 2) { grid-column: span 3; justify-self: start; }
  td:nth-child(n + 3)::before { content: attr(data-label); display: block; color: var(--muted); font-size: 12px; }
}
`;
