/**
 * Lets a debugger stop a program in its own file, at the first line that runs from some input on.
 * The inspector listens on the loopback address only.
 */
import inspector from 'node:inspector';
import { runtime } from './runtime.ts';

const LOOPBACK = '127.0.0.1';
const PORT = 9229;

/** What a breakpoint asks, in the realm, before it stops. */
const QUESTION = '__schismStops';

export interface Inspection {
  /** The program of this node stops at the next line of its own that runs. */
  stop(node: string): void;
  end(): void;
}

/**
 * Waits for a debugger; Node.js itself prints where. To be called before programs are compiled:
 * from then on they bring their source maps.
 */
export function inspectPrograms(port = PORT): Inspection {
  inspector.open(port, LOOPBACK);
  // Another process may have the usual port.
  if (inspector.url() === undefined) inspector.open(0, LOOPBACK);
  if (inspector.url() === undefined) throw new Error('the inspector of Node.js cannot be opened');
  // At once: a debugger that is faster would not say a second time that it is there.
  inspector.waitForDebugger();
  runtime.isInspected = true;
  const own: string[] = [];
  const session = new inspector.Session();
  session.connect();
  session.on('Debugger.scriptParsed', ({ params: { scriptId, url: file } }) => {
    if (/^(?:file:\/\/)?\/app\/(?!node_modules)/.test(file)) own.push(scriptId);
  });
  session.post('Debugger.enable');
  return {
    stop(node) {
      let isArmed = true;
      const stops = () => {
        if (!isArmed || runtime.current?.id !== node) return false;
        isArmed = false;
        return true;
      };
      Object.defineProperty(runtime.context, QUESTION, { value: stops, configurable: true });
      for (const scriptId of own) breakEverywhere(session, scriptId);
    },
    end() {
      runtime.isInspected = false;
      session.disconnect();
      inspector.close();
    },
  };
}

/** Nobody knows which line an input will reach: each asks whether it is the one. */
function breakEverywhere(session: inspector.Session, scriptId: string): void {
  const start = { scriptId, lineNumber: 1, columnNumber: 0 };
  session.post('Debugger.getPossibleBreakpoints', { start }, (error, found) => {
    if (error !== null) throw new Error(error.message);
    for (const { lineNumber, columnNumber = 0 } of found.locations) {
      const location = { scriptId, lineNumber, columnNumber };
      session.post('Debugger.setBreakpoint', { location, condition: `${QUESTION}()` });
    }
  });
}
