// A reporter for vitest that lists the slowest files of a run. A file's time includes its imports
// and hooks, which the JSON report leaves out, although installing and building happen there.

const SLOWEST = 20;

export default class SlowestFiles {
  /** @param {readonly import('vitest/node').TestModule[]} files */
  onTestRunEnd(files) {
    const lines = files
      .map((file) => {
        const { collectDuration, duration } = file.diagnostic();
        return { name: file.relativeModuleId, seconds: (collectDuration + duration) / 1000 };
      })
      .toSorted((a, b) => b.seconds - a.seconds)
      .slice(0, SLOWEST)
      .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${name}`);
    console.log([`The ${lines.length} slowest files:`, ...lines].join('\n'));
  }
}
