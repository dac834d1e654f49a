/** Sums of decimal fractions without the dust of binary ones: 0.1 and 0.2 are 0.3. */
import { float } from '../arguments.ts';
import { Refusal } from '../reply.ts';

/** The places behind the point that Redis keeps. */
const places = 17;

/** The sum of two numbers that are written as text, written as text. */
export function addDecimals(one: string, other: string, refusal: string): string {
  const sum = float(one, refusal) + float(other, refusal);
  if (!Number.isFinite(sum)) throw new Refusal('ERR increment would produce NaN or Infinity');
  if (Math.abs(sum) > 1e300) return String(BigInt(sum));
  const units = scaled(one) + scaled(other);
  const sign = units < 0n ? '-' : '';
  const digits = String(units < 0n ? -units : units).padStart(places + 1, '0');
  const fraction = digits.slice(-places).replace(/0+$/, '');
  return `${sign}${digits.slice(0, -places)}${fraction === '' ? '' : `.${fraction}`}`;
}

/** A decimal number in units of the last place, cut off behind it. */
function scaled(text: string): bigint {
  const [digits = '', exponent = '0'] = text.toLowerCase().replace(/^[+-]/, '').split('e');
  const [whole = '', fraction = ''] = digits.split('.');
  const shift = places - fraction.length + Number(exponent);
  const all = BigInt(`0${whole}${fraction}`);
  const units = shift >= 0 ? all * 10n ** BigInt(shift) : all / 10n ** BigInt(-shift);
  return text.startsWith('-') ? -units : units;
}
