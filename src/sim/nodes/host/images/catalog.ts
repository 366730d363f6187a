/** Finds an image's record, and decides which images no registry has. */

import { findClosestMatch } from '../../../base/text/suggest';
import type { ImageSpec } from '../../../kube/config/kubeletSpec';
import { normalizeImageReference, parseImageReference } from '../imageRegistry';
import { BASE_IMAGES } from './baseImages';
import { DATABASES } from './databases';
import { TUTORIAL_IMAGES } from './tutorialImages';
import type { ImageRecord, TagRules } from './types';
import { WEB_SERVERS } from './webServers';

const RECORDS = new Map(
  [...BASE_IMAGES, ...WEB_SERVERS, ...DATABASES, ...TUTORIAL_IMAGES].flatMap((record) =>
    record.repositories.map((name) => [getRepositoryKey(name), record] as const),
  ),
);

/** Mirrors of Docker Hub's official images and the older names of registry.k8s.io share a key. */
function getRepositoryKey(image: string): string {
  const { host = '', repository = '' } = parseImageReference(image) ?? {};
  return `${host}/${repository}`
    .replace(/^(mirror\.gcr\.io|public\.ecr\.aws\/docker|index\.docker\.io)\//, 'docker.io/')
    .replace(/^(k8s\.gcr\.io|gcr\.io\/google[-_]containers)\//, 'registry.k8s.io/');
}

export function findImageRecord(image: string): ImageRecord | null {
  const record = RECORDS.get(getRepositoryKey(image)) ?? null;
  return record?.forTag ? { ...record, ...record.forTag(getImageTag(image)) } : record;
}

/** Returns '' for a reference by digest. */
export function getImageTag(image: string): string {
  const { version = '' } = parseImageReference(image) ?? {};
  return version.startsWith(':') ? version.slice(1) : '';
}

/** Tags whose name implies that they do not exist. */
const UNPUBLISHED_TAG_PATTERN =
  /(^|[-_.:])(broken|missing|typo|nonexistent|doesnotexist)([-_.]|$)|not-?exist|no-?such/;
const COMMON_TAGS = ['latest', 'alpine', 'stable'];
/** Longer numbers are dates, as in `alpine:20240923`. */
const VERSION_TAG_PATTERN = /^(v?)(\d{1,5})(?:\.(\d+))?(?:\.(\d+))?(?:-|$)/;

function isTagMissing(tag: string, { max, lastPatch, missing }: TagRules): boolean {
  if (missing?.test(tag)) return true;
  if (/^[a-z]+$/.test(tag) && !COMMON_TAGS.includes(tag))
    return findClosestMatch(tag, COMMON_TAGS, 1) !== null;
  const [, prefix, major, minor = '0', patch = '0'] = VERSION_TAG_PATTERN.exec(tag) ?? [];
  if (major === undefined || max === undefined) return false;
  return (
    prefix === 'v' ||
    Number(major) > max[0] ||
    Number(minor) > max[1] ||
    Number(patch) > (lastPatch?.[`${major}.${minor}`] ?? Number.POSITIVE_INFINITY)
  );
}

/** No official image is one edit away from any of these names. */
const OFTEN_MISSPELLED =
  'nginx busybox redis httpd alpine ubuntu debian python mysql mariadb postgres memcached'.split(
    ' ',
  );
const WRONG_NAMES = ['postgresql', 'mongodb'];

/** A name such as `nginx2` is more likely an image that was built on the node. */
function isMisspelled(repositoryKey: string): boolean {
  const name = /^docker\.io\/library\/(\D+)$/.exec(repositoryKey)?.[1];
  if (name === undefined) return false;
  return WRONG_NAMES.includes(name) || findClosestMatch(name, OFTEN_MISSPELLED, 1) !== null;
}

/** Returns why an image cannot be pulled, in containerd 2.1's words, or null. */
export function getPullError(
  image: string,
  imageSpec: Pick<ImageSpec, 'missing'> | null,
): string | null {
  const reference = parseImageReference(image);
  if (reference === null) return null;
  const { host, repository, version } = reference;
  const fullReference = normalizeImageReference(image);
  const prefix = `failed to pull and unpack image "${fullReference}": failed to resolve reference "${fullReference}"`;
  if (host.endsWith('.invalid'))
    return `${prefix}: failed to do request: Head "https://${host}/v2/${repository}/manifests/${version.slice(1)}": dial tcp: lookup ${host}: no such host`;
  const notFound = `rpc error: code = NotFound desc = ${prefix}: ${fullReference}: not found`;
  if (imageSpec !== null) return imageSpec.missing ? notFound : null;
  const record = findImageRecord(image);
  if (record === null && isMisspelled(getRepositoryKey(image)))
    return `${prefix}: pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed`;
  if (record?.tags?.schema1?.test(getImageTag(image)))
    return `rpc error: code = Unimplemented desc = failed to pull and unpack image "${fullReference}": not implemented: media type "application/vnd.docker.distribution.manifest.v1+prettyjws" is no longer supported since containerd v2.1, please rebuild the image as "application/vnd.docker.distribution.manifest.v2+json" or "application/vnd.oci.image.manifest.v1+json"`;
  const isMissing =
    UNPUBLISHED_TAG_PATTERN.test(version) ||
    (record !== null && isTagMissing(getImageTag(image), record.tags ?? {}));
  return isMissing ? notFound : null;
}
