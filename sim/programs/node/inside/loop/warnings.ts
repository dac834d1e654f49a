/** process.emitWarning */
import { running } from '../../runtime.ts';
import { expectType, wrongType } from '../wrong-argument.ts';

interface Details {
  readonly type?: string | undefined;
  readonly code?: string | undefined;
  readonly detail?: string | undefined;
}

function createWarning(message: string, first: unknown, second: unknown): Error {
  const isOptions = typeof first === 'object' && first !== null && !Array.isArray(first);
  const [name, id] = [first, second].map((one) => (typeof one === 'function' ? undefined : one));
  const { type, code, detail } = (isOptions ? first : { type: name, code: id }) as Details;
  if (type !== undefined) expectType('type', 'string', type);
  if (code !== undefined) expectType('code', 'string', code);
  return Object.assign(
    new Error(message),
    { name: type || 'Warning' },
    code !== undefined && { code },
    typeof detail === 'string' && { detail },
  );
}

export function emitWarning(given: unknown, type?: unknown, id?: unknown): void {
  const it = running();
  const { process, events } = it.own;
  const warning = typeof given === 'string' ? createWarning(given, type, id) : given;
  if (!(warning instanceof Error)) {
    throw wrongType('warning', 'of type string or an instance of Error', given);
  }
  const isDeprecation = warning.name === 'DeprecationWarning';
  if (isDeprecation && process['noDeprecation'] === true) return;
  const { code, detail } = warning as Details;
  const text = `(node:1) ${code === undefined ? '' : `[${code}] `}${String(warning)}`;
  it.nextTick(() => {
    if (isDeprecation && process['throwDeprecation'] === true) throw warning;
    it.print('stderr', detail === undefined ? text : `${text}\n${detail}`);
    events.emit('warning', warning);
  }, []);
}
