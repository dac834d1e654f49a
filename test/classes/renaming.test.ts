/** A regression file still finds its bug after a timer's function or a message is renamed. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { folder, run } = classProject();

/** n1 asks n2 and decides another value than n2 has. */
const source = `export default (host) => {
  const decisions = host.id === 'n2' ? ['right'] : [];
  function giveUp() {
    host.send('n2', { type: 'Ask' });
    host.send('n2', { type: 'Noise' });
  }
  if (host.id === 'n1') {
    setTimeout(giveUp, 100);
    setTimeout(function tidyUp() {}, 200);
    setTimeout(function settle() { decisions[0] ??= 'right'; }, 1000);
  }
  return {
    receive(from, { type }) {
      if (type === 'Ask') host.send(from, { type: 'Reply' });
      if (type === 'Reply') decisions.push('wrong');
    },
    observe: () => ({ decisions }),
  };
};`;

const fields = { cluster_config: { nodes: 2 }, invariants: ['consensus/agreement'] };
const schedule = ['fire n1 giveUp', 'deliver n2<-n1 Ask', 'deliver n1<-n2 Reply'];
const flags = ['--regressions', join(folder, 'kept')];

slow('a saved schedule is followed under new names, and says so where it cannot be', async () => {
  const saved = await run(source, { ...fields, schedule, after_schedule: 'stop' }, flags);
  expect(saved.text).toContain('added; commit it');
  const renamed = source.replaceAll(/giveUp|Ask|Reply/g, '$&Now');
  const again = await run(renamed, fields, flags);
  expect(again).toMatchObject({ code: 1, text: expect.stringContaining('still fails') });

  const fixed = await run(renamed.replace("push('wrong')", "push('right')"), fields, flags);
  expect(fixed).toMatchObject({
    code: 0,
    text: expect.stringMatching(/not found in .* near it\n/),
  });
  const silent = await run(renamed.replace("type === 'AskNow'", 'false'), fields, flags);
  expect(silent.text).toContain(
    'cannot be followed at "n1<-n2 Reply", so this does not prove a fix',
  );
});
