/**
 * Reads the Accept and Content-Type headers (apiserver endpoints/handlers/negotiation). This is the
 * only file that parses them; `negotiation.ts` rejects the requests that cannot be served.
 */

import { parseRequestUrl } from '../../../kube/api/requestUrl';
import type { InFlightRequest, ResponseFormat } from '../types';

export const JSON_TYPE = 'application/json';
export const YAML_TYPE = 'application/yaml';
export const PROTOBUF_TYPE = 'application/vnd.kubernetes.protobuf';
export const APPLY_PATCH_TYPE = 'application/apply-patch+yaml';
/** In the server's order of preference. */
export const OBJECT_TYPES: readonly string[] = [JSON_TYPE, YAML_TYPE, PROTOBUF_TYPE];

type Request = Pick<InFlightRequest, 'request' | 'info'>;

/**
 * Returns the body's media type. Without the header it is JSON; for the patches of simulated
 * clients it is a merge patch.
 */
export function getContentType({ request, info }: Request): string {
  const header = request.headers?.['content-type'];
  if (info.verb !== 'patch') return parseContentType(header);
  // The patch handler compares the text before the parameters as it is.
  if (header === undefined) return 'application/merge-patch+json';
  return header.includes(';') ? header.slice(0, header.indexOf(';')) : header;
}

const TOKEN = "[\\w!#$%&'*+.^`|~-]+";
const CONTENT_TYPE_PATTERN = new RegExp(
  `^(${TOKEN}/${TOKEN})(?:\\s*;\\s*${TOKEN}\\s*=\\s*(?:${TOKEN}|"(?:[^"\\\\]|\\\\.)*"))*(?:\\s*;)?$`,
);

/** Returns the lowercase type without parameters; '' = malformed (Go's mime.ParseMediaType). */
export function parseContentType(header = ''): string {
  if (header === '') return JSON_TYPE;
  return CONTENT_TYPE_PATTERN.exec(header.trim())?.[1]?.toLowerCase() ?? '';
}

export function isApply(inFlight: Request): boolean {
  return inFlight.info.verb === 'patch' && getContentType(inFlight) === APPLY_PATCH_TYPE;
}

interface MediaRange {
  /** Such as `application/json` or `application/*`. */
  readonly type: string;
  readonly params: ReadonlyMap<string, string>;
}

/**
 * Returns the media ranges by falling quality, and wildcards after other types (goautoneg). Types
 * are case-sensitive, and `q=0` does not exclude one.
 */
export function parseAccept(accept = ''): MediaRange[] {
  const ranges = (accept || '*/*').split(',').map((clause): MediaRange => {
    const [type = '', ...params] = clause.split(';').map((part) => part.trim());
    const pairs = params.map((param) => param.split('=').map((part) => part.trim()));
    return { type, params: new Map(pairs.map(([name = '', value = '']) => [name, value])) };
  });
  const getQuality = ({ params }: MediaRange) => Number(params.get('q') ?? 1) || 0;
  const countWildcards = ({ type }: MediaRange) => type.split('*').length;
  return ranges.sort(
    (a, b) => getQuality(b) - getQuality(a) || countWildcards(a) - countWildcards(b),
  );
}

/** Returns the first of `offers` that a range covers. */
function matchRange({ type }: MediaRange, offers: readonly string[]): string | undefined {
  const prefix = type.endsWith('*') ? type.replace(/(\*\/)?\*$/, '') : null;
  return offers.find((offer) => (prefix === null ? offer === type : offer.startsWith(prefix)));
}

/** Returns the offer that the client prefers, for documents that have no other representation. */
export function chooseMediaType(accept: string | undefined, offers: readonly string[]) {
  return parseAccept(accept)
    .map((range) => matchRange(range, offers))
    .find((type) => type !== undefined);
}

/** The representation of a response. */
export interface OutputType {
  readonly mediaType: string;
  readonly format: ResponseFormat;
  /** The `meta.k8s.io` version of a Table or of partial metadata. */
  readonly metaVersion: 'v1' | 'v1beta1';
  readonly isPretty: boolean;
}

export const DEFAULT_OUTPUT: OutputType = {
  mediaType: JSON_TYPE,
  format: '',
  metaVersion: 'v1',
  isPretty: false,
};

const CONVERTED_FORMATS = ['Table', 'PartialObjectMetadata', 'PartialObjectMetadataList'] as const;

/**
 * Returns the first representation that the server can produce, or null. `as`, `g` and `v` ask for
 * a conversion, as in `application/json;as=Table;g=meta.k8s.io;v=v1`.
 */
export function negotiateOutput(accept: string | undefined): OutputType | null {
  if (accept === undefined) return DEFAULT_OUTPUT;
  for (const range of parseAccept(accept)) {
    const { params } = range;
    const mediaType = matchRange(range, OBJECT_TYPES);
    if (mediaType === undefined || !['', 'watch'].includes(params.get('stream') ?? '')) continue;
    const output = { ...DEFAULT_OUTPUT, mediaType, isPretty: params.get('pretty') === '1' };
    if (!['as', 'g', 'v'].some((name) => params.has(name))) return output;
    const format = CONVERTED_FORMATS.find((name) => name === params.get('as'));
    const metaVersion = params.get('v');
    if (format === undefined || params.get('g') !== 'meta.k8s.io') continue;
    if (format === 'Table' && mediaType === PROTOBUF_TYPE) continue;
    if (metaVersion === 'v1' || metaVersion === 'v1beta1')
      return { ...output, format, metaVersion };
  }
  return null;
}

/**
 * Returns the first of these versions of aggregated discovery that the client accepts. It wins over
 * the plain list wherever it is in the header (endpoints/discovery/aggregated/wrapper.go).
 */
export function findAggregatedVersion(accept: string | undefined, versions: readonly string[]) {
  return parseAccept(accept)
    .filter(({ params }) => params.get('as') === 'APIGroupDiscoveryList')
    .filter(({ params }) => params.get('g') === 'apidiscovery.k8s.io')
    .map(({ params }) => params.get('v') ?? '')
    .find((version) => versions.includes(version));
}

/**
 * True if JSON is indented: on request, or else for the clients that people read (isPrettyPrint).
 * Unlike other flags, `pretty` is parsed by strconv.ParseBool.
 */
export function isPrettyPrint(url: string, userAgent = ''): boolean {
  const { pretty } = parseRequestUrl(url).query;
  return pretty ? /^(1|t|T|TRUE|true|True)$/.test(pretty) : /^(curl|Wget|Mozilla)/.test(userAgent);
}
