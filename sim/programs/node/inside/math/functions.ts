/**
 * The functions of `Math` whose last bit JavaScript leaves open. V8's results differ between its
 * versions and between processors, and these do not.
 */
import type * as Library from './library.ts';

type Name = keyof typeof Library;
type Compute = (x: number, y: number) => number;
export type PortableMath = Readonly<Record<Name, Compute>>;

const TRIGONOMETRIC = ['sin', 'cos', 'tan', 'asin', 'acos', 'atan'] as const;
const HYPERBOLIC = ['sinh', 'cosh', 'tanh', 'asinh', 'acosh', 'atanh'] as const;
const EXPONENTIAL = ['exp', 'expm1', 'log', 'log1p', 'log2', 'log10', 'cbrt'] as const;
const UNARY = [...TRIGONOMETRIC, ...HYPERBOLIC, ...EXPONENTIAL];
const BINARY = ['pow', 'atan2'] as const;

/** A power of two up to this exponent is a normal number, which every V8 computes exactly. */
const MAX_EXPONENT = 1022;
/** Beyond this, the library's sinh and cosh overflow too early. */
const LARGE_ANGLE = 709;

const { abs, E, pow: nativePow, sign } = Math;
const { isFinite, isInteger } = Number;
const { is } = Object;

/** Programs may pass any value. Like `Math` and unlike `Number`, a plus refuses a BigInt. */
const toNumber = (given: number | string): number => +given;

/** The language defines the results for these arguments, and the library differs for some. */
const isSpecial = (x: number): boolean => x === 0 || !isFinite(x);

/** A small power, rounded once. Null if an intermediate result is out of range. */
function roundedOnce(base: number, exponent: number): number | null {
  let whole = base;
  let shift = 0;
  while (!isInteger(whole)) {
    whole *= 2;
    shift += exponent;
  }
  if (shift > MAX_EXPONENT) return null;
  return Number(BigInt(whole) ** BigInt(exponent)) / nativePow(2, shift);
}

/** The results that programs expect to be exact, or that the library computes worse than Node. */
function correctionsOf(library: () => typeof Library): Partial<PortableMath> {
  const halfOfExp = (x: number) => {
    const root = library().exp(abs(x) / 2);
    return (root / 2) * root;
  };
  return {
    exp: (x) => (x === 1 ? E : library().exp(x)),
    // The library loses the sign if the quotient underflows.
    atan2: (y, x) => sign(y) * library().atan2(abs(y), x),
    cosh: (x) => (abs(x) > LARGE_ANGLE ? halfOfExp(x) : library().cosh(x)),
    sinh: (x) => (abs(x) > LARGE_ANGLE ? sign(x) * halfOfExp(x) : library().sinh(x)),
    pow(base, exponent) {
      const isWhole = isInteger(exponent) && abs(exponent) <= MAX_EXPONENT;
      if (abs(base) === 1 || (base === 2 && isWhole)) return nativePow(base, exponent);
      if (base === 10 && isWhole) return Number(`1e${exponent}`);
      // For these two the library multiplies, and so rounds twice.
      const exact = exponent === 3 || exponent === 4 ? roundedOnce(base, exponent) : null;
      return exact ?? library().pow(base, exponent);
    },
  };
}

/** While `usesHost` is true, the results are those of this Node. */
export function portableMath(
  library: () => typeof Library,
  usesHost: () => boolean = () => false,
  onDifference?: () => void,
): PortableMath {
  const corrections = correctionsOf(library);
  const computeOf = (name: Name): Compute => corrections[name] ?? ((x, y) => library()[name](x, y));
  const compared = (result: number, ofHost: number): number => {
    if (!is(result, ofHost)) onDifference?.();
    return result;
  };
  const functions: Partial<Record<Name, Compute>> = {};
  for (const name of UNARY) {
    const native = Math[name];
    const compute = computeOf(name);
    functions[name] = (given) => {
      const x = toNumber(given);
      return isSpecial(x) || usesHost() ? native(x) : compared(compute(x, 0), native(x));
    };
  }
  for (const name of BINARY) {
    const native = Math[name];
    const compute = computeOf(name);
    functions[name] = (first, second) => {
      const x = toNumber(first);
      const y = toNumber(second);
      return isSpecial(x) || isSpecial(y) || usesHost()
        ? native(x, y)
        : compared(compute(x, y), native(x, y));
    };
  }
  for (const [name, work] of Object.entries(functions)) {
    Object.defineProperty(work, 'name', { value: name });
  }
  return functions as PortableMath;
}
