/** The parsers of the S3 and mail stand-ins, and what ends a run. Real clients: test/outside. */
import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  bucketInHost,
  operationOf,
  parseAddress,
} from '../../../sim/programs/stand-ins/s3/address.ts';
import { checksum, decodeChunks } from '../../../sim/programs/stand-ins/s3/checksums.ts';
import { readXml, S3Error, textOf, xmlReply } from '../../../sim/programs/stand-ins/s3/reply.ts';
import { StreamDecoder } from '../../../sim/programs/wire/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { runFile } from '../run-programs.ts';
import { slow } from '../../helpers/slow.ts';

const settings = { seed: 1, numRuns: 200 };
const folder = temporaryFolder();

test.each([
  ['crc32', 'cbf43926'],
  ['crc32c', 'e3069283'],
  ['crc64nvme', 'ae8b14860a799888'],
])('%s has its standard check value', (name, hex) => {
  expect(checksum(name, Buffer.from('123456789'))).toBe(Buffer.from(hex, 'hex').toString('base64'));
});

test('aws-chunked decodes to its chunks, and a truncated body is an error', () => {
  const chunks = fc.array(
    fc.string({ unit: fc.constantFrom('0', 'a', ';', '\r', '\n'), minLength: 1 }),
  );
  fc.assert(
    fc.property(chunks, fc.nat(), (sent, cut) => {
      const framed = sent.map((one) => `${one.length.toString(16)};s=1\r\n${one}\r\n`).join('');
      expect(decodeChunks(Buffer.from(`${framed}0\r\nA-b:c=\r\n\r\n`))).toEqual({
        body: Buffer.from(sent.join('')),
        trailers: { 'a-b': 'c=' },
      });
      const truncated = Buffer.from(framed.slice(0, cut % (framed.length + 1)));
      expect(() => decodeChunks(truncated)).toThrow(S3Error);
    }),
    settings,
  );
});

test('any key survives a URL and XML, and any URL can be routed', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) => {
      const Key = `../${text}\r`;
      expect(parseAddress(`/b/${encodeURIComponent(Key)}?a`, '')?.key).toBe(Key);
      expect(textOf(readXml(Buffer.from(xmlReply('A', { Key }).body ?? '')), 'Key')).toBe(Key);
      const address = parseAddress(`/${text}`, '');
      if (address !== null) expect(operationOf('GET', address, false).route).toMatch(/^GET /);
    }),
    settings,
  );
});

test.each([
  ['minio:9000', ''],
  ['10.0.0.1:9000', ''],
  ['files.minio:9000', 'files'],
  ['s3.eu-west-1.amazonaws.com', ''],
  ['a.b.s3.amazonaws.com', 'a.b'],
  ['files.s3.localhost.localstack.cloud:4566', 'files'],
  ['files.abc.r2.cloudflarestorage.com', 'files'],
  ['files.example.com', null],
])('the bucket in the host %s is %j', (host, bucket) => {
  expect(bucketInHost(host, ['minio'])).toBe(bucket);
});

test('an SMTP session reads the same however it is split, and shows no secret', () => {
  const session = ['EHLO a', '250-x\r\n250 y', 'AUTH LOGIN', '334 a', 'c2VjcmV0', '235 ok'].concat(
    ['MAIL FROM:<a@b>', '250 ok', 'RCPT TO:<c@d>', '250 ok', 'DATA', '354 go'],
    ['Subject: =?UTF-8?Q?a_=C3=A9?=\r\n\r\n..\r\nQUIT\r\n.', '250 ok'],
  );
  fc.assert(
    fc.property(fc.infiniteStream(fc.nat(60)), (cuts) => {
      const decoder = new StreamDecoder();
      decoder.read('220 mail ESMTP\r\n', false);
      const said = session.flatMap((line, index) => {
        const [data, cut] = [`${line}\r\n`, cuts.next().value as number];
        return [data.slice(0, cut), data.slice(cut)].flatMap((one) =>
          decoder.read(one, index % 2 === 0),
        );
      });
      expect(said.filter(({ part }) => part === 'ask').map(({ text }) => text())).toEqual([
        'EHLO a',
        'AUTH',
        'AUTH',
        'MAIL FROM:<a@b>',
        'RCPT TO:<c@d>',
        'DATA',
        'mail to c@d "a é"',
      ]);
    }),
    settings,
  );
});

function runClient(text: string, service: object, faults: object[] = []) {
  writeFileSync(`${folder}/app.mjs`, text);
  const programs = { service, app: { run: './app.mjs' } };
  const scenario = JSON.stringify({ name: 'client', programs, faults, duration: '5s' });
  return runFile(scenario, `${folder}/test.yaml`, '1');
}

slow('a confirmed object survives a power cut, and versioning is inconclusive', async () => {
  const client = `const url = 'https://service/files/a';
    await fetch(url, { method: 'PUT', body: 'kept' });
    await new Promise((done) => setTimeout(done, 3000));
    const get = () => fetch(url);
    console.log(await (await get().catch(get)).text());`;
  const faults = [
    { at: '500ms', crash: 'service' },
    { at: '1s', restart: 'service' },
  ];
  expect((await runClient(client, { run: 's3' }, faults)).said).toEqual(['app: kept']);
  const versioning = `await fetch('http://service/files?versioning', { method: 'PUT' })`;
  await expect(runClient(versioning, { run: 's3' })).rejects.toThrow(
    'the S3 request "PUT bucket versioning" is not simulated',
  );
});

test('the http stand-in answers over https, by host name', async () => {
  const routes = [
    { host: 'a.example.com', path: '/', body: 'no' },
    { host: 'b.example.com', path: '/', body: 'yes' },
  ];
  const client = `console.log(await (await fetch('https://b.example.com/')).text())`;
  expect(
    (
      await runClient(client, {
        run: 'http',
        hosts: ['a.example.com', 'b.example.com'],
        options: { routes },
      })
    ).said,
  ).toEqual(['app: yes']);
});
