/**
 * `Date` on the program's simulated wall clock. It uses UTC, so that the host's zone has no effect.
 */
import { runtime } from '../runtime.ts';

const RealDate = Date;
const { parse: realParse, UTC } = RealDate;
/** Strings with an explicit time zone, and date-only strings, which are UTC by definition. */
const ZONED = /(?:Z|GMT|UTC|[+-]\d{2}:?\d{2}|\b[ECMP][SD]T)(?:\s*\([^)]*\))?\s*$/i;
const DATE_ALONE = /^\s*[+-]?\d{4,6}(?:-\d{2}){0,2}\s*$/;

function parse(text: unknown): number {
  const value = String(text);
  if (ZONED.test(value) || DATE_ALONE.test(value)) return realParse(value);
  const zoned = realParse(
    /^\s*[+-]?\d{4,6}-\d{2}-\d{2}T/.test(value) ? `${value}Z` : `${value} UTC`,
  );
  return Number.isNaN(zoned) ? realParse(value) : zoned;
}

/** Converts constructor arguments to those that give the real `Date` the same instant. */
function realArguments(given: readonly unknown[]): unknown[] {
  if (given.length === 0)
    return runtime.current === null ? [] : [Math.floor(runtime.current.now())];
  if (given.length > 1) return [(UTC as (...parts: unknown[]) => number)(...given)];
  const [only] = given;
  return [typeof only === 'string' ? parse(only) : only];
}

function SimulatedDate(this: unknown, ...given: unknown[]): unknown {
  if (new.target === undefined) return new RealDate(...(realArguments([]) as [])).toString();
  const target = new.target === (SimulatedDate as unknown) ? RealDate : new.target;
  return Reflect.construct(RealDate, realArguments(given), target as typeof RealDate);
}

const prototype = RealDate.prototype as unknown as Record<string, (...given: unknown[]) => unknown>;

/** Makes local time equal UTC, by replacing each local method with its UTC counterpart. */
function useUniversalTime(): void {
  const parts = ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
  for (const part of parts) {
    for (const verb of ['get', 'set']) {
      const universal = prototype[`${verb}UTC${part}`];
      if (universal !== undefined) define(`${verb}${part}`, universal);
    }
  }
  define('getTimezoneOffset', () => 0);
  define('getYear', function (this: Date) {
    return this.getUTCFullYear() - 1900;
  });
  const { toISOString, toUTCString } = RealDate.prototype;
  const isInvalid = (date: Date) => Number.isNaN(date.getTime());
  define('toDateString', function (this: Date) {
    if (isInvalid(this)) return 'Invalid Date';
    const [day = '', date = '', month = '', year = ''] = toUTCString.call(this).split(/,? /);
    return `${day} ${month} ${date} ${year}`;
  });
  define('toTimeString', function (this: Date) {
    if (isInvalid(this)) return 'Invalid Date';
    return `${toISOString.call(this).slice(-13, -5)} GMT+0000 (Coordinated Universal Time)`;
  });
  define('toString', function (this: Date) {
    return isInvalid(this) ? 'Invalid Date' : `${this.toDateString()} ${this.toTimeString()}`;
  });
}

function define(name: string, method: (...given: never[]) => unknown): void {
  Object.defineProperty(RealDate.prototype, name, {
    value: method,
    writable: true,
    configurable: true,
  });
}

useUniversalTime();
Object.defineProperties(SimulatedDate, Object.getOwnPropertyDescriptors(RealDate));
Object.assign(SimulatedDate, {
  now: () => (runtime.current === null ? 0 : Math.floor(runtime.current.now())),
  parse,
});
define('constructor', SimulatedDate);

export const simulatedDate = SimulatedDate as unknown as DateConstructor;
