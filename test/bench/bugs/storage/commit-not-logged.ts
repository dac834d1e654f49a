/** A coordinator commits each transaction on two shards, and aborts open ones at a start. */
import { observe } from 'schism/observe';
import { call, every, load, retry, save, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

type Outcome = 'commit' | 'abort';

function shard() {
  const outcomes: Record<string, Outcome> = {};
  serve({
    prepare: () => 'yes',
    finish({ id, outcome }: { id: number; outcome: Outcome }) {
      outcomes[id] ??= outcome;
      observe({ outcomes });
    },
  });
}

async function coordinator() {
  let log = load<{ id: number; outcome: Outcome }>('log.json', { id: 0, outcome: 'abort' });
  const record = (next: typeof log) => save('log.json', (log = next));
  const onBoth = async (route: string, body: object) => {
    for (const name of ['stock', 'billing']) await retry(() => call(`${name}/${route}`, body));
  };
  await onBoth('finish', log);
  await every(1000, async () => {
    const id = log.id + 1;
    record({ id, outcome: 'abort' });
    await onBoth('prepare', { id });
    if (fixed()) record({ id, outcome: 'commit' });
    await onBoth('finish', { id, outcome: 'commit' });
    record({ id, outcome: 'commit' });
  });
}

start({ stock: shard, billing: shard, coordinator });
