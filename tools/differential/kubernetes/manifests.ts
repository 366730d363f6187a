/** The sample objects of manifests.yaml, with the API resource of each. */

import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { KIND_VERSIONS } from '../../../src/sim/control-plane/apiserver/kinds';
import type { Random } from '../random';

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name?: string };
}

export interface Sample {
  readonly manifest: Manifest;
  /** Empty for a review, which is not stored. */
  readonly name: string;
  readonly resource: string;
  readonly isNamespaced: boolean;
  readonly shortNames: readonly string[];
}

/** The custom resource that the sample CustomResourceDefinition defines. */
const WIDGET = { resource: 'widgets', isNamespaced: true, shortNames: ['wd'] };
/** The kinds that most manifests have. They get half of the picks. */
const COMMON_KINDS =
  /^(Pod|Deployment|Service|ConfigMap|Secret|Job|CronJob|\w+Set|Namespace|Node)$/;

const text = readFileSync(new URL('./manifests.yaml', import.meta.url), 'utf8');
// The round trip through JSON gives each use of a YAML anchor its own copy.
const manifests: Manifest[] = JSON.parse(JSON.stringify(parse(text, { maxAliasCount: -1 })));

export const SAMPLES: readonly Sample[] = manifests.map((manifest) => {
  const { resource, isNamespaced, shortNames } =
    KIND_VERSIONS.find(
      ({ apiVersion, kind }) => apiVersion === manifest.apiVersion && kind === manifest.kind,
    ) ?? WIDGET;
  return { manifest, name: manifest.metadata.name ?? '', resource, isNamespaced, shortNames };
});

export function findSample(kind: string): Sample {
  return SAMPLES.find(({ manifest }) => manifest.kind === kind) as Sample;
}

export function pickSample(random: Random, samples = SAMPLES): Sample {
  const common = samples.filter(({ manifest }) => COMMON_KINDS.test(manifest.kind));
  return random.pick(random.chance(0.5) ? common : samples);
}
