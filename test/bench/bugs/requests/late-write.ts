/** A device reports its state; a report that timed out is replaced by the next one. */
import { observe } from 'schism/observe';
import { call, every, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

start({
  registry() {
    let [stored, newest] = [0, 0];
    serve({
      report({ version }: { version: number }) {
        newest = Math.max(newest, version);
        if (!fixed() || version > stored) stored = version;
        observe({ stored, newest });
      },
    });
  },
  device: () => every(500, (version) => call('registry/report', { version })),
});
