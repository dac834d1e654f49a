/** Records the manual's pictures, the PNG files in docs/: `npm run animation`. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { pageOf } from '../sim/report/viewer/index.ts';
import { lessonsIn, play } from '../sim/report/viewer/lessons.ts';
import { courseOf } from '../sim/report/viewer/site.ts';
import { launch } from '../test/viewer/browser.ts';
import { goTo, projectors, settled } from '../test/viewer/layout.ts';

interface Png {
  decode(bytes: Uint8Array): { readonly width: number; readonly height: number };
  toRGBA8(image: object): ArrayBuffer[];
  encode(frames: ArrayBuffer[], ...rest: [number, number, number, number[]]): ArrayBuffer;
}
const png = createRequire(import.meta.url)('upng-js') as Png;

const COLOURS = 64;
const root = fileURLToPath(new URL('..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'schism-animation-'));
const path = join(folder, 'live.html');
writeFileSync(path, pageOf({ traces: [], live: 'raft' }));
const browser = await launch();
const images: ReturnType<Png['decode']>[] = [];
const delays: number[] = [];
try {
  const options = { viewport: projectors[0], deviceScaleFactor: 0.6 };
  const page = await browser.newPage({ ...options, reducedMotion: 'reduce' });
  await page.goto(pathToFileURL(path).href);
  await settled(page);
  let ms = 500;
  const shoot = async (delay: number) => {
    images.push(png.decode(await page.screenshot()));
    delays.push(delay);
  };
  /** Hurries while no message is in flight. */
  const playUntil = async (selector: string) => {
    while ((await page.locator(selector).count()) === 0) {
      ms += (await page.locator('.message').count()) === 0 ? 8 : 3;
      await goTo(page, ms);
      await shoot(110);
    }
  };
  await goTo(page, ms);
  await page.click('.node[aria-label*=leader]');
  await page.keyboard.press('w');
  await playUntil('.slot.decided[title="x=1"]');
  await page.keyboard.press('c');
  await settled(page);
  await shoot(900);
  await playUntil('.slot[title="x=1"] ~ .slot.decided[title="no-op"]');
  await shoot(2000);
  await photographCourse();
  await photographReport();
} finally {
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
}
const { width = 0, height = 0 } = images[0] ?? {};
const frames = images.flatMap((image) => png.toRGBA8(image));
const bytes = new Uint8Array(png.encode(frames, width, height, COLOURS, delays));
writeFileSync(new URL('../docs/live.png', import.meta.url), bytes);
console.log(`docs/live.png: ${frames.length} frames, ${Math.round(bytes.length / 1000)} kB`);

async function photographCourse(): Promise<void> {
  const all = await lessonsIn(join(root, 'scenarios'));
  for (const { path: name, text } of courseOf(await Promise.all(all.map(play)))) {
    writeFileSync(join(folder, name), text());
  }
  await photograph('index.html', '', 'li svg', 'course.png');
  await photograph('lessons-paxos-duel.html', '#step=30', '[data-settled=true]', 'lesson.png');
}

/** The report of the README's search. */
async function photographReport(): Promise<void> {
  const schism = (...words: string[]) =>
    spawnSync(process.execPath, [join(root, 'scripts/sim.mjs'), ...words], { cwd: folder });
  copyFileSync(join(root, 'scenarios/raft/hidden-error.yaml'), join(folder, 'hidden-error.yaml'));
  schism('search', 'hidden-error.yaml', '--jobs', '1');
  await photograph('out/hidden-error-8.html', '', '.story [aria-current=true]', 'viewer.png');
}

/** Saves a page of the temporary folder as a picture in docs/, once it shows `selector`. */
async function photograph(file: string, hash: string, selector: string, name: string) {
  const page = await browser.newPage({ viewport: projectors[0], reducedMotion: 'reduce' });
  await page.goto(pathToFileURL(join(folder, file)).href + hash);
  await page.waitForSelector(selector);
  const image = png.decode(await page.screenshot());
  const small = png.encode(png.toRGBA8(image), image.width, image.height, 4 * COLOURS, []);
  writeFileSync(join(root, 'docs', name), new Uint8Array(small));
}
