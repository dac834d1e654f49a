/** The histograms of node:perf_hooks, on the program's monotonic clock. */
import perfHooks from 'node:perf_hooks';
import { running } from '../../runtime.ts';
import { expectInteger, expectType, outOfRange } from '../wrong-argument.ts';

/**
 * Code takes no simulated time, so each sample equals the resolution. The samples are counted from
 * the clock, because a timer would cost an event for each.
 */
export function monitorEventLoopDelay(options: { readonly resolution?: number } = {}): object {
  expectType('options', 'object', options);
  const { resolution = 10 } = options;
  expectInteger('options.resolution', resolution, 1, Number.MAX_SAFE_INTEGER);
  let since: number | null = null;
  let earlier = 0;
  const count = (): number =>
    earlier + (since === null ? 0 : Math.floor((running().uptime() - since) / resolution));
  const sample = () => (count() === 0 ? 0 : resolution * 1e6);
  const percentile = (rank: number) => {
    expectType('percentile', 'number', rank);
    if (!(rank > 0 && rank <= 100)) throw outOfRange('percentile', '> 0 && <= 100', rank);
    return sample();
  };
  const switchTo = (isOn: boolean) => {
    if (isOn === (since !== null)) return false;
    earlier = count();
    since = isOn ? running().uptime() : null;
    return true;
  };
  const histogram = {
    get mean() {
      return sample();
    },
    stddev: 0,
    get percentiles() {
      return new Map([[100, sample()]]);
    },
    get percentilesBigInt() {
      return new Map([[100, BigInt(sample())]]);
    },
    percentile,
    percentileBigInt: (rank: number) => BigInt(percentile(rank)),
    enable: () => switchTo(true),
    disable: () => switchTo(false),
    [Symbol.dispose]: () => void switchTo(false),
    reset() {
      earlier = 0;
      if (since !== null) since = running().uptime();
    },
  };
  const getters: Record<string, () => number> = {
    count,
    min: sample,
    max: sample,
    exceeds: () => 0,
  };
  for (const [name, get] of Object.entries(getters)) {
    Object.defineProperty(histogram, name, { get, enumerable: true });
    Object.defineProperty(histogram, `${name}BigInt`, { get: () => BigInt(get()) });
  }
  return histogram;
}

export function createHistogram(options?: object): object {
  const histogram = perfHooks.createHistogram(options);
  let last: number | null = null;
  const recordDelta = () => {
    const now = running().uptime();
    if (last !== null) histogram.record(Math.max(1, Math.round((now - last) * 1e6)));
    last = now;
  };
  return Object.defineProperty(histogram, 'recordDelta', { value: recordDelta });
}
