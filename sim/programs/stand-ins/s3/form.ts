/** Uploads from an HTML form with a signed policy (presigned POST). */
import { checkAnonymous, verifySignature } from './access.ts';
import { verifyChecksums } from './checksums.ts';
import { putObject } from './objects.ts';
import { notSimulated, S3Error, xmlReply, type Headers, type Reply } from './reply.ts';
import { encode, refuseUnknown, type Call } from './request.ts';

/** The fields that need no condition in the policy. */
const FREE = /^(?:policy|x-amz-signature|bucket|x-ignore-.*)$/;

export async function postObject(call: Call): Promise<Reply> {
  const type = { 'content-type': call.headers['content-type'] ?? '' };
  const form = await new Response(call.body, { headers: type }).formData().catch(() => {
    throw new S3Error('MalformedPOSTRequest');
  });
  const entries = [...form].map(([name, value]) => [name.toLowerCase(), value] as const);
  // S3 ignores the fields after the file.
  const end = entries.findIndex(([name]) => name === 'file');
  const texts = entries.slice(0, end).filter(([, value]) => typeof value === 'string');
  const [fields, file] = [Object.fromEntries(texts) as Headers, entries[end]?.[1]];
  if (file === undefined || !fields['key']) {
    throw new S3Error('InvalidArgument', 'The form needs the field key, and then the field file');
  }
  const body = typeof file === 'string' ? Buffer.from(file) : Buffer.from(await file.arrayBuffer());
  const key = fields['key'].split('${filename}').join(typeof file === 'string' ? '' : file.name);
  refuseUnknown(fields);
  for (const name of ['success_action_redirect', 'redirect', 'tagging', 'signature']) {
    if (name in fields) throw notSimulated(`the field ${name} of an S3 form`);
  }
  const { policy, acl = '', success_action_status: status } = fields;
  if (policy === undefined) checkAnonymous(call);
  else {
    verifySignature(
      call,
      fields['x-amz-credential'] ?? '',
      policy,
      fields['x-amz-signature'] ?? '',
    );
    checkPolicy(policy, { ...fields, key, bucket: call.bucket }, body.length);
  }
  verifyChecksums(fields, body);
  const { headers } = putObject({ ...call, key, body, headers: { ...fields, 'x-amz-acl': acl } });
  const location = call.location.replace(/\/?$/, '/') + encode(key);
  const all = { ...headers, location };
  if (status !== '201') return { status: status === '200' ? 200 : 204, headers: all };
  const result = { Location: location, Bucket: call.bucket, Key: key, ETag: headers?.['etag'] };
  return { ...xmlReply('PostResponse', result, all), status: 201 };
}

function readPolicy(policy: string): { expires: number; conditions: unknown[][] } {
  try {
    const { expiration, conditions } = JSON.parse(Buffer.from(policy, 'base64').toString()) as {
      expiration: string;
      conditions: object[];
    };
    const asLists = conditions.flatMap((one): unknown[][] =>
      Array.isArray(one) ? [one] : Object.entries(one).map((pair) => ['eq', ...pair]),
    );
    return { expires: Date.parse(expiration), conditions: asLists };
  } catch {
    throw new S3Error('InvalidPolicyDocument');
  }
}

function checkPolicy(policy: string, fields: Headers, size: number): void {
  const denied = (why: string) =>
    new S3Error('AccessDenied', `Invalid according to Policy: ${why}`);
  const { expires, conditions } = readPolicy(policy);
  if (!(Date.now() <= expires)) throw denied('Policy expired');
  const values = new Map(Object.entries(fields));
  const unchecked = new Set([...values.keys()].filter((name) => !FREE.test(name)));
  for (const [operator, first, second] of conditions) {
    if (operator === 'content-length-range') {
      if (size < Number(first)) throw new S3Error('EntityTooSmall');
      if (size > Number(second)) throw new S3Error('EntityTooLarge');
      continue;
    }
    const name = String(first).replace(/^\$/, '').toLowerCase();
    const [value, wanted] = [values.get(name) ?? '', String(second)];
    if (!(operator === 'starts-with' ? value.startsWith(wanted) : value === wanted)) {
      throw denied(`the condition on ${name} failed`);
    }
    unchecked.delete(name);
  }
  if (unchecked.size > 0) throw denied(`Extra input fields: ${[...unchecked].join(', ')}`);
}
