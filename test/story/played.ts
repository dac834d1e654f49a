/** Runs a scenario that fails, and keeps its trace and its story. */
import type { Subject } from '../../sim/load/run/index.ts';
import { causeText, storyFor } from '../../sim/report/index.ts';
import { plainStyle } from '../../sim/support/io/index.ts';
import { readTrace, runScenario, type Trace } from '../../sim/trace/index.ts';

export function played(subject: Subject) {
  const { scenario, text, file } = subject;
  const teller = storyFor(subject);
  const parts: Uint8Array[] = [];
  const about = { engine: 'test', file, text, mutants: scenario.mutants };
  const record = { about, sink: (part: Uint8Array) => void parts.push(part.slice()) };
  const prepared = subject.prepare(String(scenario.seed ?? 1));
  const { violation } = runScenario(prepared, { record, observers: [teller] });
  if (violation === null) throw new Error('the scenario does not fail');
  const trace = readTrace(Buffer.concat(parts)).trace as Trace;
  const story = teller.finish();
  const cause = { violation, title: null, isExpected: false, rare: [], kept: { trace } };
  return { violation, trace, story, text: causeText({ ...cause, storyData: story }, plainStyle()) };
}
