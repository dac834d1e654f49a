// Increments a number in S3. With FIXED=yes the write is conditional, so no increment is lost.
import { setTimeout as sleep } from 'node:timers/promises';
import { S3 } from '@aws-sdk/client-s3';
import { observe } from 'schism/observe';

const s3 = new S3({
  region: 'eu-west-1',
  credentials: { accessKeyId: 'any', secretAccessKey: 'any' },
  requestHandler: { connectionTimeout: 1000, socketTimeout: 1000 },
});
const object = { Bucket: 'shop', Key: 'counter' };

async function read() {
  try {
    const { Body, ETag } = await s3.getObject(object);
    return [Number(await Body.transformToString()), { IfMatch: ETag }];
  } catch (error) {
    if (error.name === 'NoSuchKey') return [0, { IfNoneMatch: '*' }];
    throw error;
  }
}

const taken = [];
while (taken.length < 4) {
  try {
    const [count, condition] = await read();
    const guard = process.env.FIXED === 'yes' ? condition : {};
    await s3.putObject({ ...object, Body: String(count + 1), ...guard });
    taken.push(count + 1);
    observe({ taken: [...taken] });
  } catch (error) {
    console.log(error.name);
  }
  await sleep(500 + Math.random() * 500);
}
setInterval(() => {}, 60_000);
