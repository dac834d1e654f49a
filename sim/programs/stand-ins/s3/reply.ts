/** Replies and errors of S3, and the XML in them. */
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { unsupported } from '../unsupported.ts';

export type Headers = Readonly<Record<string, string>>;

export interface Reply {
  readonly status?: number;
  readonly headers?: Headers;
  readonly body?: Buffer | string;
}

const ERRORS = {
  AccessDenied: [403, 'Access denied'],
  AuthorizationHeaderMalformed: [400, 'The authorization header is malformed'],
  AuthorizationQueryParametersError: [400, 'X-Amz-Expires must be between 0 and 604800 seconds'],
  BadDigest: [400, 'The checksum does not match the body'],
  BucketAlreadyOwnedByYou: [409, 'The bucket exists, and you own it'],
  BucketNotEmpty: [409, 'The bucket is not empty'],
  EntityTooLarge: [400, 'The upload is larger than allowed'],
  EntityTooSmall: [400, 'The upload is smaller than allowed'],
  IncompleteBody: [400, 'The body does not have the announced length'],
  InvalidAccessKeyId: [403, 'The access key does not exist'],
  InvalidArgument: [400, 'An argument is invalid'],
  InvalidBucketName: [400, 'The bucket name is invalid'],
  InvalidPart: [400, 'A part was not uploaded, or has another ETag'],
  InvalidPartOrder: [400, 'The parts are not in ascending order'],
  InvalidPolicyDocument: [400, 'The policy of the form is invalid'],
  InvalidRange: [416, 'The requested range is not satisfiable'],
  InvalidRequest: [400, 'The request is invalid'],
  InvalidURI: [400, 'The URI cannot be parsed'],
  KeyTooLongError: [400, 'The key is longer than 1024 bytes'],
  MalformedPOSTRequest: [400, 'The body is not valid multipart/form-data'],
  MalformedXML: [400, 'The XML is malformed or does not match the schema'],
  MetadataTooLarge: [400, 'The metadata is larger than 2 KB'],
  MissingContentLength: [411, 'The request has no Content-Length'],
  NoSuchBucket: [404, 'The specified bucket does not exist'],
  NoSuchBucketPolicy: [404, 'The bucket has no policy'],
  NoSuchCORSConfiguration: [404, 'The bucket has no CORS configuration'],
  NoSuchKey: [404, 'The specified key does not exist.'],
  NoSuchUpload: [404, 'The upload does not exist; it may be completed or aborted'],
  NotImplemented: [501, 'This is not implemented'],
  PreconditionFailed: [412, 'At least one precondition does not hold'],
  RequestTimeTooSkewed: [403, 'The time of the request is too far from that of the server'],
  SignatureDoesNotMatch: [403, 'The signature does not match the request'],
  XAmzContentSHA256Mismatch: [400, 'x-amz-content-sha256 does not match the body'],
} as const;

export class S3Error extends Error {
  readonly reply: Reply;

  constructor(Code: keyof typeof ERRORS, Message: string = ERRORS[Code][1]) {
    super(Message);
    const body = DECLARATION + element('Error', { Code, Message });
    this.reply = { status: ERRORS[Code][0], headers: XML, body };
  }
}

/** Ends the run as inconclusive. */
export const notSimulated = (what: string): S3Error =>
  new S3Error('NotImplemented', unsupported(what));

type Value = string | number | boolean | undefined | Fields | readonly Value[];
/** Child elements by name. An array repeats the element, and undefined omits it. */
export interface Fields {
  readonly [name: string]: Value;
}

const DECLARATION = '<?xml version="1.0" encoding="UTF-8"?>\n';
const XML = { 'content-type': 'application/xml' };
const ENTITIES: Headers = { '<': '&lt;', '>': '&gt;', '&': '&amp;', '"': '&quot;' };

function element(name: string, value: Value, attributes = ''): string {
  if (value === undefined) return '';
  if (Array.isArray(value)) return value.map((one: Value) => element(name, one)).join('');
  const content =
    typeof value === 'object'
      ? Object.entries(value as Fields)
          .map(([child, one]) => element(child, one))
          .join('')
      : String(value).replaceAll(
          /[<>&"\p{Cc}]/gu,
          (character) => ENTITIES[character] ?? `&#x${character.charCodeAt(0).toString(16)};`,
        );
  return `<${name}${attributes}>${content}</${name}>`;
}

export function xmlReply(root: string, fields: Value, headers: Headers = {}): Reply {
  const namespace = ' xmlns="http://s3.amazonaws.com/doc/2006-03-01/"';
  return { headers: { ...XML, ...headers }, body: DECLARATION + element(root, fields, namespace) };
}

export function readXml(body: Buffer): XmlElement {
  try {
    return parseXml(body.toString()).root as XmlElement;
  } catch {
    throw new S3Error('MalformedXML');
  }
}

export const childrenOf = (parent: XmlElement, name: string): XmlElement[] =>
  parent.children.filter(
    (one): one is XmlElement => one instanceof XmlElement && one.name === name,
  );

export const textOf = (parent: XmlElement, name: string): string | undefined =>
  childrenOf(parent, name)[0]?.text;
