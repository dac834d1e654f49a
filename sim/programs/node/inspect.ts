/**
 * Lets a debugger pause a program at the first line of its own code that a given input runs. The
 * inspector listens on the loopback address only.
 */
import inspector from 'node:inspector';
import { runtime } from './runtime.ts';

const LOOPBACK = '127.0.0.1';
const PORT = 9229;

/** The global function in the realm that is the condition of every breakpoint. */
const CONDITION = '__schismStops';

export interface Inspection {
  /** Pauses this node's program at the next line of its own code. */
  stop(node: string): void;
  end(): void;
}

/**
 * Waits for a debugger. Node.js prints the address. Call this before programs are compiled, so that
 * they include their source maps.
 */
export function inspectPrograms(port = PORT): Inspection {
  inspector.open(port, LOOPBACK);
  // Another process may be using the default port.
  if (inspector.url() === undefined) inspector.open(0, LOOPBACK);
  if (inspector.url() === undefined) throw new Error('the inspector of Node.js cannot be opened');
  // Wait at once: a debugger that attaches earlier would not announce itself again.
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
      Object.defineProperty(runtime.context, CONDITION, { value: stops, configurable: true });
      for (const scriptId of own) breakEverywhere(session, scriptId);
    },
    end() {
      runtime.isInspected = false;
      session.disconnect();
      inspector.close();
    },
  };
}

/** It is unknown which line an input will reach, so every line gets a conditional breakpoint. */
function breakEverywhere(session: inspector.Session, scriptId: string): void {
  const start = { scriptId, lineNumber: 1, columnNumber: 0 };
  session.post('Debugger.getPossibleBreakpoints', { start }, (error, found) => {
    if (error !== null) throw new Error(error.message);
    for (const { lineNumber, columnNumber = 0 } of found.locations) {
      const location = { scriptId, lineNumber, columnNumber };
      session.post('Debugger.setBreakpoint', { location, condition: `${CONDITION}()` });
    }
  });
}
