/** Uses presigned URLs one millisecond before, at and after the limits of their lives. */
import { createHash, createHmac } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { show } from './tools.ts';

const HOST = 'server:9000';
const SKEW_MS = 15 * 60_000;

function presigned(signedAt: number, seconds: number): string {
  const date = new Date(signedAt).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const scope = [date.slice(0, 8), 'us-east-1', 's3', 'aws4_request'];
  const query = new URLSearchParams({
    'X-Amz-Algorithm': 'AWS4-HMAC-SHA256',
    'X-Amz-Credential': `tester/${scope.join('/')}`,
    'X-Amz-Date': date,
    'X-Amz-Expires': String(seconds),
    'X-Amz-SignedHeaders': 'host',
  }).toString();
  const request = ['GET', '/', query, `host:${HOST}\n`, 'host', 'UNSIGNED-PAYLOAD'].join('\n');
  const hash = createHash('sha256').update(request).digest('hex');
  const text = ['AWS4-HMAC-SHA256', date, scope.join('/'), hash].join('\n');
  let key: Buffer = Buffer.from('AWS4test-secret');
  for (const part of [...scope, text]) key = createHmac('sha256', key).update(part).digest();
  return `http://${HOST}/?${query}&X-Amz-Signature=${key.toString('hex')}`;
}

async function statusOf(url: string): Promise<number> {
  const response = await fetch(url);
  await response.text();
  return response.status;
}

while ((await statusOf(presigned(Date.now(), 60)).catch(() => 0)) !== 200) await sleep(500);
for (const [name, signedAfterMs] of [
  ['end', -5000],
  ['beginning', SKEW_MS],
] as const) {
  const statuses: number[] = [];
  for (const offset of [-1, 0, 1]) {
    const limit = 1000 * Math.ceil((Date.now() + 100) / 1000);
    // The request arrives after 1 ms.
    await sleep(limit + offset - 1 - Date.now());
    statuses.push(await statusOf(presigned(limit + signedAfterMs, 5)));
  }
  show(name, statuses);
}
