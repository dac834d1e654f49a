/** Decimal addition without binary rounding errors, so that 0.1 + 0.2 is 0.3. */
import { float } from '../arguments.ts';
import { ReplyError } from '../reply.ts';

/** The number of decimal places that Redis keeps. */
const places = 17;

/** Adds two decimal strings. */
export function addDecimals(one: string, other: string, errorText: string): string {
  const sum = float(one, errorText) + float(other, errorText);
  if (!Number.isFinite(sum)) throw new ReplyError('ERR increment would produce NaN or Infinity');
  if (Math.abs(sum) > 1e300) return String(BigInt(sum));
  const units = scaled(one) + scaled(other);
  const sign = units < 0n ? '-' : '';
  const digits = String(units < 0n ? -units : units).padStart(places + 1, '0');
  const fraction = digits.slice(-places).replace(/0+$/, '');
  return `${sign}${digits.slice(0, -places)}${fraction === '' ? '' : `.${fraction}`}`;
}

/** Converts a decimal string to units of the last decimal place, truncating the rest. */
function scaled(text: string): bigint {
  const [digits = '', exponent = '0'] = text.toLowerCase().replace(/^[+-]/, '').split('e');
  const [whole = '', fraction = ''] = digits.split('.');
  const shift = places - fraction.length + Number(exponent);
  const all = BigInt(`0${whole}${fraction}`);
  const units = shift >= 0 ? all * 10n ** BigInt(shift) : all / 10n ** BigInt(-shift);
  return text.startsWith('-') ? -units : units;
}
