/** Earlier releases kept a trace's story only in the HTML report beside it. */
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { storyLineSchema, type StoryLine, type Trace } from '../../trace/index.ts';

const SOURCE = /<script id="schism-source" type="application\/json">(\{[^<]*)<\/script>/;

const schema = z.object({
  traces: z.tuple([z.object({ data: z.string() })]),
  story: z.array(storyLineSchema.extend({ isWarning: z.boolean().optional() })),
});

/** Null if that report is missing, damaged, or about another run. */
export function olderStory(path: string, { footer }: Trace): StoryLine[] | null {
  try {
    const page = readFileSync(`${path.replace(/\.msgpack$/, '')}.html`, 'utf8');
    const { traces, story } = schema.parse(JSON.parse(SOURCE.exec(page)?.[1] ?? ''));
    const { gunzipSync } = process.getBuiltinModule('node:zlib');
    const embedded = gunzipSync(Buffer.from(traces[0].data, 'base64'));
    return footer && embedded.includes(footer.hash) ? story.filter((one) => !one.isWarning) : null;
  } catch {
    return null;
  }
}
