/** Renders a recommendation and its simulation as a self-contained HTML report or as an SVG. */
import { escapeHtml } from '../../../engine/index.ts';
import { outputOf, type Advice } from '../../../advisor/index.ts';
import { masthead, sharedStyle } from '../../../support/look/index.ts';
import { figureLines, type Figures } from '../simulation/figures.ts';
import type { Measured } from '../simulation/measure.ts';
import { remedyOf, verdictOf, type AdviceSimulation } from '../simulation/simulate.ts';
import type { Times } from '../simulation/scenarios.ts';
import { outcomeText, type Consistency } from '../simulation/summary.ts';
import { chart, chartSize, chartStyle } from './chart.ts';

interface Row {
  readonly title: string;
  readonly outcome: string;
  readonly good: boolean | null;
  readonly figures: Figures;
  readonly consistency: Consistency;
  readonly measured: Measured;
  readonly times: Times | null;
}

/** Returns HTML without scripts or external resources. `simulation` is null without --simulate. */
export function reportPage(advice: Advice, simulation: AdviceSimulation | null): string {
  const { protocol, configuration, failure_scenarios: failures, rationale } = outputOf(advice);
  const { situation } = advice;
  const title = `${protocol.name} for ${situation.problem.replace('_', ' ')}`;
  const about = [
    `${situation.nodes} nodes`,
    ...(situation.regions.length > 1 ? [situation.regions.join(', ')] : []),
    `${situation.failures} may ${situation.byzantine ? 'be Byzantine' : 'fail'}`,
    situation.consistency,
    `${situation.latencyMs} ms one way`,
    `partition probability ${situation.partitionProbability} per second`,
  ].join(' · ');
  const body = [
    `<h1>${escapeHtml(title)}</h1><p class="dim">${escapeHtml(about)}</p>`,
    `<p>${escapeHtml(protocol.description)}</p>`,
    `<p><b>Guarantee</b> ${escapeHtml(protocol.correctness_guarantee)}</p>`,
    '<h2>Configuration</h2>',
    table(
      [],
      Object.entries(configuration).map(([name, value]) => [name, String(value)]),
    ),
    simulation === null ? '' : simulationSection(simulation),
    '<h2>Failure scenarios</h2>',
    table(
      ['scenario', 'behavior', 'recovery'],
      failures.map(({ scenario, behavior, recovery }) => [scenario, behavior, recovery]),
    ),
    '<h2>Why</h2>',
    table(
      ['rule', 'decides', 'because', 'source'],
      rationale.map(({ rule, decides, because, source }) => [rule, decides, because, source]),
    ),
  ];
  return (
    '<!doctype html><html lang="en"><head><meta charset="utf-8">' +
    '<meta name="viewport" content="width=device-width">' +
    `<title>${escapeHtml(title)}</title>` +
    `<style>${sharedStyle}${pageStyle}${chartStyle}</style></head>` +
    `<body>${masthead('advice')}<main>${body.join('\n')}</main></body></html>\n`
  );
}

/** Stacks the charts of a simulation in one SVG. */
export function reportSvg(simulation: AdviceSimulation): string {
  const { width, height } = chartSize;
  const step = height + 60;
  const rows = rowsOf(simulation);
  const parts = rows.map(({ title, outcome, good, figures, measured, times }, i) => {
    const y = 10 + i * step;
    return (
      `<g transform="translate(10,${y})"><text class="title" y="12">` +
      `${sign(good)} ${escapeHtml(title)}</text><text class="tick" y="28">` +
      `${escapeHtml(outcome)}</text><text class="tick" y="42">` +
      `${escapeHtml(figuresText(figures))}</text>` +
      `<g transform="translate(0,48)">${chart(measured, times)}</g></g>`
    );
  });
  const size = `width="${width + 20}" height="${10 + rows.length * step}"`;
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" ${size}><style>${chartStyle}` +
    '.title{font:bold 12px system-ui,sans-serif;fill:#333}' +
    '@media(prefers-color-scheme:dark){.title{fill:#ddd}}' +
    `</style>${parts.join('')}</svg>\n`
  );
}

function simulationSection(simulation: AdviceSimulation): string {
  const { protocol, nodes, remarks, runs, seed } = simulation;
  const { width, height } = chartSize;
  const rows = rowsOf(simulation).map((row) => {
    const { title, outcome, good, figures, consistency, measured, times } = row;
    const { held, promised, violation, invariants } = consistency;
    const kept = violation ?? `${promised}, as guaranteed; ${invariants} invariants held`;
    return (
      `<h3>${sign(good)} ${escapeHtml(title)}</h3><p>${escapeHtml(outcome)}</p>` +
      `<svg viewBox="0 0 ${width} ${height}" role="img">` +
      `<title>${escapeHtml(`successful operations over time: ${title}`)}</title>` +
      `${chart(measured, times)}</svg>` +
      `<p class="dim">${escapeHtml(figuresText(figures))}<br>${sign(held)} ${escapeHtml(kept)}</p>`
    );
  });
  const remedy = remedyOf(simulation);
  return [
    `<h2>Simulation: ${verdictOf(simulation)}</h2>`,
    ...(remedy === null ? [] : [`<p>${escapeHtml(remedy)}</p>`]),
    `<p class="dim">${escapeHtml(protocol)} on ${nodes} nodes, ${runs} runs of each scenario, ` +
      `seed ${escapeHtml(seed)}; the charts show the successful operations in the first run of ` +
      'each</p>',
    ...remarks.map((remark) => `<p class="dim">${escapeHtml(remark)}</p>`),
    ...rows,
  ].join('\n');
}

function rowsOf({ steady, failures }: AdviceSimulation): Row[] {
  const first: Row = {
    title: 'normal operation on the assumed network',
    outcome: `${steady.operations} operations succeeded`,
    good: steady.operations > 0,
    figures: steady,
    consistency: steady.consistency,
    measured: steady.sample.measured,
    times: null,
  };
  const others = failures.map((failure): Row => {
    const { scenario, promise, recovered, sample, consistency } = failure;
    const outcome = outcomeText(failure, promise);
    const { measured, times } = sample;
    const title = scenario;
    return { title, outcome, good: recovered, figures: failure, consistency, measured, times };
  });
  return [first, ...others];
}

function figuresText(figures: Figures): string {
  return figureLines(figures).join(' · ');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cells = (kind: 'th' | 'td', row: readonly string[]) =>
    `<tr>${row.map((cell) => `<${kind}>${escapeHtml(cell)}</${kind}>`).join('')}</tr>`;
  const top = head.length === 0 ? '' : cells('th', head);
  return `<table>${top}${rows.map((row) => cells('td', row)).join('')}</table>`;
}

function sign(good: boolean | null): string {
  return good === null ? '○' : good ? '✓' : '✗';
}

const pageStyle =
  'body{font-size:15px;line-height:1.5}main{max-width:60rem;margin:0 auto 2rem;padding:0 1rem}' +
  'h1{font-size:1.45rem}h2{font-size:1.2rem}h3{margin:1.5rem 0 0}p{margin:.3rem 0}' +
  '.dim{color:var(--quiet)}table{display:block;overflow-x:auto;border-collapse:collapse}' +
  'td,th{border:1px solid var(--line);padding:.25rem .5rem;text-align:left;vertical-align:top}' +
  'svg{width:100%;max-width:720px;display:block}';
