/** Implements the calls that programs and stand-ins make to the simulator; see `../observe.ts`. */
import type { Plain } from '../../engine/index.ts';
import { DOOR, type Door } from '../observe.ts';
import { BRIDGE, type Bridge } from '../bridge.ts';
import { asHost, running, runtime } from '../runtime.ts';

/** Converts a value to plain data for a trace. Throws at the call site if that is impossible. */
export function plain(value: unknown, place: string, depth = 0): Plain {
  if (depth > 50) throw new TypeError(`${place} is too deep, or contains itself`);
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      return Number.isFinite(value) ? value : String(value);
    case 'bigint':
      return String(value);
    case 'undefined':
      return null;
    case 'object':
      return value === null ? null : plainObject(value, place, depth);
    default:
      throw new TypeError(`${place} is a ${typeof value}, but observe() accepts only plain data`);
  }
}

function plainObject(value: object, place: string, depth: number): Plain {
  if ('toJSON' in value && typeof value.toJSON === 'function') {
    return plain((value.toJSON as () => unknown)(), place, depth + 1);
  }
  if (value instanceof Map) return plainObject(Object.fromEntries(value), place, depth);
  const list =
    value instanceof Set || ArrayBuffer.isView(value) ? [...(value as Set<unknown>)] : value;
  if (Array.isArray(list)) {
    return Object.freeze(list.map((one, i) => plain(one, `${place}[${i}]`, depth + 1)));
  }
  const fields = Object.entries(value).map(
    ([name, field]) => [name, plain(field, `${place}.${name}`, depth + 1)] as const,
  );
  return Object.freeze(Object.fromEntries(fields));
}

const door: Door = {
  observe(view) {
    running().observe(plain(view, 'observed') as Readonly<Record<string, Plain>>);
  },
  begin(input) {
    const it = running();
    const id = ++it.operations;
    const asked = plain(input, 'the operation');
    it.world.note({ id, input: asked, outcome: 'info', output: null });
    return id;
  },
  end(id, outcome, output) {
    const { world } = running();
    try {
      world.note({ id, input: null, outcome, output: plain(output, 'the answer') });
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
  log(event, context) {
    running().world.log({ event, context: plain(context, event) as Record<string, Plain> });
  },
};
Object.defineProperty(globalThis, BRIDGE, { value: bridge });
