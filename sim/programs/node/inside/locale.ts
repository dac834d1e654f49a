/** Fixes the locale to en-US and the time zone to UTC, so that runs do not depend on the host. */
import { simulatedDate } from './date.ts';
import { hasTemporal } from './temporal.ts';

const LANGUAGE = 'en-US';
type Method = (this: unknown, ...given: unknown[]) => unknown;

/** Makes these the defaults of every Intl class. */
function setIntlDefaults(): void {
  const table = Intl as unknown as Record<
    string,
    (new (...given: unknown[]) => object) | undefined
  >;
  for (const name of Object.getOwnPropertyNames(Intl)) {
    const Real = table[name];
    if (typeof Real !== 'function' || Real.prototype === undefined || name === 'Locale') continue;
    const inUtc = name === 'DateTimeFormat';
    const Settled = {
      [name]: function (this: unknown, locales: unknown = LANGUAGE, options?: object): object {
        const settled = inUtc ? { timeZone: 'UTC', ...options } : options;
        return Reflect.construct(Real, [locales, settled], new.target ?? Settled) as object;
      },
    }[name] as unknown as new (...given: unknown[]) => object;
    Object.defineProperties(Settled, {
      prototype: { value: Real.prototype },
      supportedLocalesOf: { value: (Real as { supportedLocalesOf?: unknown }).supportedLocalesOf },
    });
    (Real.prototype as { constructor: unknown }).constructor = Settled;
    table[name] = Settled;
  }
}

/** Sets the defaults of a method whose arguments are a locale and options. */
function setDefaults(owner: object, name: string, options?: object): void {
  const methods = owner as Record<string, Method>;
  const real = methods[name] as Method;
  const settled: Record<string, Method> = {
    [name](locales: unknown = LANGUAGE, given?: unknown) {
      return real.call(
        this,
        locales,
        options === undefined ? given : { ...options, ...(given as object) },
      );
    },
  };
  Object.defineProperty(owner, name, { value: settled[name], writable: true, configurable: true });
}

/** Without an argument, these methods would format the real time. */
function formatSimulatedTime(): void {
  const { prototype } = Intl.DateTimeFormat;
  const formatToParts = Reflect.get(prototype, 'formatToParts') as Method;
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its formatter.
  const formatOf = Object.getOwnPropertyDescriptor(prototype, 'format')?.get as () => Method;
  Object.defineProperties(prototype, {
    format: {
      get(this: unknown): Method {
        const format = formatOf.call(this);
        return (date = simulatedDate.now()) => format(date);
      },
    },
    formatToParts: {
      value(this: unknown, date: unknown = simulatedDate.now()): unknown {
        return formatToParts.call(this, date);
      },
    },
  });
}

function setTemporalDefaults(): void {
  setDefaults(Temporal.Instant.prototype, 'toLocaleString', { timeZone: 'UTC' });
  for (const { prototype } of [
    Temporal.Duration,
    Temporal.PlainDate,
    Temporal.PlainDateTime,
    Temporal.PlainMonthDay,
    Temporal.PlainTime,
    Temporal.PlainYearMonth,
    Temporal.ZonedDateTime,
  ]) {
    setDefaults(prototype, 'toLocaleString');
  }
}

setIntlDefaults();
formatSimulatedTime();
if (hasTemporal) setTemporalDefaults();
for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']) {
  setDefaults(Date.prototype, name, { timeZone: 'UTC' });
}
setDefaults(Number.prototype, 'toLocaleString');
setDefaults(BigInt.prototype, 'toLocaleString');
setDefaults(String.prototype, 'toLocaleUpperCase');
setDefaults(String.prototype, 'toLocaleLowerCase');

const { localeCompare } = String.prototype;
Object.defineProperty(String.prototype, 'localeCompare', {
  value: function (
    this: string,
    other: string,
    locales = LANGUAGE,
    options?: Intl.CollatorOptions,
  ) {
    return localeCompare.call(this, other, locales, options);
  },
  writable: true,
  configurable: true,
});
