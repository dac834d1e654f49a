/** The adapter's process on a client's machine: its start, its input and output, and its end. */
import type { AnyMessage, AnyProtocol, Effects } from '../../../engine/index.ts';
import type { CompiledProgram, Shared } from '../../node/index.ts';
import { writeToInput, type NodeSpec, type ProgramState } from '../protocol.ts';
import type { AdapterSource } from './source.ts';

/** Its phase is `waiting` whenever no process runs. */
export interface AdapterState extends ProgramState {
  /** The line that the timer `request` writes. */
  input?: string;
  /** Complete lines that the client has yet to read. */
  replies?: string[];
  /** Output after the last line break. */
  rest?: string;
  hasStarted?: true;
}

type Actions = Effects<AnyMessage, string>;

/** A module's replies begin with this, so that it may also use `console.log`. */
const MARK = '\0';

/** Starts the program that passes the requests to an adapter module. */
type Runner = (inside: CompiledProgram['realm']['inside'], main: Shared['sources']['main']) => void;

/** Makes a node one that runs the adapter, from its first request on. */
export function asAdapter(spec: NodeSpec, { isModule }: AdapterSource, run: Runner): NodeSpec {
  const answering = (module: CompiledProgram): CompiledProgram => {
    const { main } = (module.shared as Shared).sources;
    return { ...module, program: () => run(module.realm.inside, main) };
  };
  const versions = isModule ? (spec.versions as CompiledProgram[]).map(answering) : spec.versions;
  return {
    ...spec,
    // No reports are expected of an adapter, so results do not list their checks as untested.
    versions: versions.map((one) => ({ ...one, isClient: false, mayBeRaft: false })),
    role: { ready: 'client', after: [] },
    pipe: outputReader(isModule),
  };
}

function outputReader(isModule: boolean) {
  return (state: AdapterState, text: string, effects: Actions): void => {
    const lines = ((state.rest ?? '') + text).split('\n');
    state.rest = lines.pop() ?? '';
    for (const line of lines.filter((one) => one.trim() !== '')) {
      const isLog = isModule && !line.startsWith(MARK);
      if (isLog) effects.log({ event: 'printed', context: { text: line } });
      else state.replies = [...(state.replies ?? []), line.replace(MARK, '')];
    }
  };
}

export function forgetProcess(state: AdapterState): void {
  state.phase = 'waiting';
  // An adapter's exit is no failure of the system under test.
  state.ended = null;
  state.rest = '';
}

/** Adds the timers by which a client controls its adapter. */
export function withAdapters(base: AnyProtocol): AnyProtocol {
  const onTimer = {
    ...base.onTimer,
    // This event only lets the driver see the time.
    quiet(): void {},
    request(state: AdapterState, effects: Actions): void {
      if (state.phase === 'waiting' || state.ended !== null) {
        state.phase = 'ready';
        const isFirst = !state.hasStarted && state.ended === null;
        base.onTimer[isFirst ? 'begin' : 'restart']?.(state, effects, '');
        state.phase = 'ready';
        state.hasStarted = true;
      }
      writeToInput(state, `${state.input}\n`, effects);
    },
    // Nothing less makes every driver of every language give up its request.
    timeout(state: AdapterState, effects: Actions): void {
      base.onKill?.(state, effects);
      effects.cancelTimer('wake');
      forgetProcess(state);
    },
  };
  return { ...base, onTimer } as AnyProtocol;
}
