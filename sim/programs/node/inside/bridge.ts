/** Implements the calls that programs and stand-ins make to the simulator; see `../observe.ts`. */
import type { Plain } from '../../../engine/index.ts';
import { DOOR, type Door } from '../door.ts';
import { BRIDGE, type Bridge } from '../bridge.ts';
import { observed, plain } from '../plain.ts';
import { asHost, running, runtime } from '../runtime.ts';

const door: Door = {
  observe(view) {
    running().observe(observed(view));
  },
  nowMs: () => running().trueNow(),
  isRemoved(id) {
    const { own, startOptions } = running();
    if (startOptions.harsh?.keptRequests?.includes(id) === false) return true;
    own.removable = { id, earlier: own.removable };
    return false;
  },
  begin(input) {
    const it = running();
    const id = ++it.operations;
    const asked = plain(input, 'the operation');
    it.world.note({ id, input: asked, outcome: 'info', output: null });
    return id;
  },
  end(id, outcome, output, isMissing) {
    const { world } = running();
    try {
      const note = { id, input: null, outcome, output: plain(output, 'the answer') };
      world.note(isMissing === true ? { ...note, isMissing } : note);
    } catch (error) {
      // Do not throw: the program would mistake it for a failed operation. The checker reports it.
      world.note({ id, input: null, outcome, output: null, noData: (error as Error).message });
    }
  },
};
Object.defineProperty(globalThis, DOOR, { value: door });

const bridge: Bridge = {
  takeStep(...given) {
    const { takeStep } = runtime;
    if (takeStep === null) throw new Error('no real server was prepared');
    return asHost(() => takeStep(...given));
  },
  answer: (handlers) => void (running().own.handlers = handlers),
  hostOf: (address) => running().startOptions.hosts.node(address) ?? address,
  noteAnswer: (answer) => running().world.noteAnswer?.(answer),
  noteReceived: (json) => running().world.noteReceived?.(json),
  failsWith: (answer, request) => running().world.failedRequests?.fails(answer, request) ?? false,
  log(event, context) {
    running().world.log({ event, context: plain(context, event) as Record<string, Plain> });
  },
};
Object.defineProperty(globalThis, BRIDGE, { value: bridge });
