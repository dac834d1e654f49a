/**
 * How the test has called fast-check. Neither a plugin nor an arbitrary is told that, but only
 * `fc.assert` may throw a verdict: `fc.check` returns details, and `fc.sample` returns values.
 */
import inspector from 'node:inspector';
import { UsageError } from '../../support/io/index.ts';
import { OF_FAST_CHECK } from './stack.ts';

const RUNS_VALUES = /^(?:assert|check|sample|statistics)/;

interface Call {
  readonly isAssertion: boolean;
  /** Where the test has made it. */
  readonly place: string;
}

/** The innermost call into fast-check that is on the stack. Null if none is recognized. */
export function currentCall(): Call | null {
  const frames = callSites();
  const isOfLibrary = (frame: NodeJS.CallSite): boolean =>
    OF_FAST_CHECK.test(frame.getFileName() ?? '');
  const inner = frames.findIndex(
    (frame) => isOfLibrary(frame) && RUNS_VALUES.test(frame.getFunctionName() ?? ''),
  );
  if (inner < 0) return null;
  // `assert` calls `check` before version 5, and from then on `sample` calls `assert`.
  const test = frames.findIndex((frame, i) => i > inner && !isOfLibrary(frame));
  const entry = frames.at(test < 0 ? -1 : test - 1);
  const place = `${frames[test]?.getFileName()}:${frames[test]?.getLineNumber()}`;
  return { isAssertion: entry?.getFunctionName() === 'assert', place };
}

function callSites(): NodeJS.CallSite[] {
  // oxlint-disable-next-line typescript/unbound-method -- it is only put back
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, { prepareStackTrace: (_: Error, sites: unknown) => sites });
  Error.stackTraceLimit = Infinity;
  const { stack } = new Error('for its stack');
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return stack as unknown as NodeJS.CallSite[];
}

const CANNOT_JUDGE =
  'Schism cannot judge this property, so it would pass even if it tested nothing';
const REMEDIES: Readonly<Partial<Record<string, string>>> = {
  upgrade:
    "upgrade fast-check to 4.10 or later, or import { reporter } from 'schism/property', " +
    'and write\n  await fc.assert(property, { reporter });',
  plugin:
    "import { plugin } from 'schism/property', and write\n" +
    '  await fc.assert(property, { plugins: [plugin()] });',
};

/** The places of the running calls that have a reporter. */
const reported = new Set<string>();

/** The next call from the same place may have other options. */
export function noteReported(): void {
  reported.clear();
}

/** For a value that no plugin has seen: throws if it is for an `fc.assert` without a reporter. */
export function requireReporter(): void {
  const call = currentCall();
  if (call?.isAssertion !== true || reported.has(call.place)) return;
  const remedy = REMEDIES[neededByCall()];
  if (remedy !== undefined) throw new UsageError(`${CANNOT_JUDGE}; ${remedy}`);
  reported.add(call.place);
}

const NEEDED = `qParams.reporter || qParams.asyncReporter ? 'nothing'
  : 'plugins' in qParams ? 'plugin' : 'upgrade'`;

/**
 * fast-check calls a reporter only at the end, and shows its options to no arbitrary. So this reads
 * them in its frame, which is the same in every release that lacks plugins.
 */
function neededByCall(): string {
  let needed: unknown = 'nothing';
  // The user's debugger would stop at the pause.
  if (inspector.url() !== undefined) return String(needed);
  const session = new inspector.Session();
  session.connect();
  session.on('Debugger.paused', ({ params: { callFrames } }) => {
    const frame = callFrames.find(({ functionName }) => RUNS_VALUES.test(functionName));
    const question = { callFrameId: frame?.callFrameId ?? '', expression: NEEDED };
    session.post('Debugger.evaluateOnCallFrame', question, (_, answer) => {
      needed = (answer as inspector.Debugger.EvaluateOnCallFrameReturnType | undefined)?.result
        .value;
    });
  });
  session.post('Debugger.enable');
  session.post('Debugger.pause');
  session.disconnect();
  return String(needed);
}
