/** Calls the module's `isWellFormed`, which stands for the parser in front of its class. */
import { inspect } from 'node:util';
import type { Parser } from '../engine/index.ts';
import type { ClassCode } from './code.ts';
import { mistake } from './errors.ts';
import { bodyOf, describeEnvelope, type Envelope } from './messages.ts';
import type { ClassProcess } from './process.ts';
import { supervised } from './supervise.ts';
import { restored } from './values.ts';

const NAME = 'isWellFormed';

/** `process` has loaded the module. It is no node, so a call changes no run. */
export function parserOf(code: ClassCode, process: ClassProcess, isWellFormed: unknown): Parser {
  if (typeof isWellFormed !== 'function') {
    throw mistake(code, NAME, 'expected a function that returns true or false for a message');
  }

  /** Null if it accepts the message. Many parsers reject by throwing. */
  const refusalOf = (envelope: Envelope): string | null => {
    let refusal: string | null = null;
    const call = (): void => {
      try {
        const result: unknown = isWellFormed(restored(bodyOf(envelope), code.builtins));
        if (result !== true) refusal = `returned ${inspect(result, { depth: 0 })}`;
      } catch (error) {
        refusal = `threw ${String(error)}`;
      }
    };
    supervised(() => process.run(0, 0, call));
    if (process.failure !== null) throw process.failure;
    return refusal;
  };

  return {
    accepts: (message) => refusalOf(message as Envelope) === null,
    requireAccepted(message) {
      const envelope = message as Envelope;
      const refusal = refusalOf(envelope);
      if (refusal === null) return;
      const sent = `${envelope.type} ${describeEnvelope(envelope)}`;
      const text = `it must return true for all that the class sends, but ${refusal} for ${sent}`;
      throw mistake(code, NAME, text);
    },
  };
}
