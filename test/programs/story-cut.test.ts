/** A story that is cut keeps the lost file and the last writes. Every run has seed 1. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { line, matching, NEVER, SAFE, storyTeller } from './story-lines.ts';

const { story } = storyTeller();
const POWER_CUT = [{ at: '1s', crash: 'db', for: '100ms' }];

const withFiles = (write: string, check: string) => `
  const paths = [...'abcdefghijkl'].map((name) => '/data/' + name);
  const syncFolder = () => fs.fsyncSync(fs.openSync('/data', 'r'));
  if (fs.existsSync('/data/started')) {
    const bad = ${check};
    for (let i = 0; i < 60; i++) console.log('step', 'x'.repeat(i));
    observe({ bad });
  } else {
    fs.writeFileSync('/data/started', '');
    syncFolder();
    for (const path of paths) fs.writeFileSync(path, 'content');
    ${write}
  }
  setInterval(() => {}, 1000);`;

slow('of many damaged files, the story names the one that the node reads', async () => {
  const db = withFiles('syncFolder();', "fs.readFileSync('/data/g', 'utf8') === ''");
  const lines = await story({ db }, SAFE, POWER_CUT, { machine: 'mild' });
  expect(matching(lines, /^db has /)[0]).toMatch(
    /damaged data in \/data\/g .*; 9 more losses are not shown/,
  );
});

slow('of many missing files, the story names the one that the node looks for', async () => {
  const db = withFiles('', "!fs.existsSync('/data/g')");
  const lines = await story({ db }, SAFE, POWER_CUT, { machine: 'mild' });
  expect(lines).toContain('db has lost /data/g (the directory was not synced)');
});

slow('a hang keeps the last write that took effect among retries and reads', async () => {
  const worker = `
    const socket = net.connect(6379, 'redis');
    const ask = (...words) => new Promise((done) => {
      socket.once('data', done);
      const parts = words.flatMap((word) => ['$' + word.length, word]);
      socket.write(['*' + words.length, ...parts, ''].join('\\r\\n'));
    });
    for (let i = 1; i <= 40; i++) for (let n = 0; n < 3; n++) await ask('GET', 'k'.repeat(i));
    for (let job = 1; ; job++) {
      await ask('SET', 'lock', 'job-' + job, 'NX');
      if (job < 9) await ask('DEL', 'lock');
      await sleep(100);
    }`;
  const lines = await story({ worker }, NEVER, [], { standIns: { redis: { run: 'redis' } } });
  expect(lines).toContainEqual(line(/SET lock job-9 NX: OK$/));
  expect(lines).toContainEqual(line(/DEL lock: 1/));
});
