import { type Chart, POINTS } from '../activity.js';
import { type Html, html } from './html.js';

const STEP = 4;
const WIDTH = (POINTS - 1) * STEP;
const HEIGHT = 64;

/** A line chart from zero, with the last value of each line as text. */
export function renderChart({ title, unit, lines }: Chart): Html {
  const measured = lines.flatMap(({ values }) => values.filter((value) => value !== undefined));
  const top = roundUp(Math.max(1, ...measured));
  const format = (value: number | undefined): string =>
    value === undefined ? '–' : `${Number(value.toPrecision(value < 100 ? 2 : 3))}${unit === 'ms' ? ' ' : ''}${unit}`;
  const legend = lines.map(
    ({ name, values }) => html`<li class="${name}">${name} <b>${format(values.at(-1))}</b></li>`,
  );
  return html`<figure>
    <figcaption>${title}</figcaption>
    <small>${measured.length === 0 ? 'nothing measured' : `scale: 0 to ${format(top)}`}</small>
    <svg viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label="${title}">
      <path class="grid" d="M0 0H${WIDTH}M0 ${HEIGHT / 2}H${WIDTH}M0 ${HEIGHT}H${WIDTH}"/>
      ${lines.toReversed().map(({ name, values }) => html`<path class="${name}" d="${pathOf(values, top)}"/>`)}
    </svg>
    <ul>${legend}</ul>
  </figure>`;
}

/** The next of 1, 2, 5, 10, 20 and so on. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((factor) => factor * power >= value) ?? 10);
}

/** A missing value leaves a gap. `h0` makes a single value visible as a dot. */
function pathOf(values: readonly (number | undefined)[], top: number): string {
  const steps = values.map((value, i) => {
    if (value === undefined) return '';
    const point = `${i * STEP} ${(HEIGHT * (1 - value / top)).toFixed(1)}`;
    return values[i - 1] === undefined ? `M${point}h0` : `L${point}`;
  });
  return steps.join('');
}
