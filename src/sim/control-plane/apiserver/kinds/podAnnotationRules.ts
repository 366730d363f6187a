/** Validation of the annotations that act as fields of a pod (ValidatePodSpecificAnnotations). */

import { MIRROR_POD_ANNOTATION } from '../../../kube/api/pods';
import type { Pod, PodTemplate } from '../../../kube/api/types';
import { DELETION_COST_ANNOTATION } from '../../../kube/api/wellKnownNames';
import { validateAllContainers } from './containerLists';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  validateEntries,
} from './fieldErrors';
import { validateWith } from './metadataRules';
import { checkRelativePath } from './sourceRules';

const POD_SECCOMP_ANNOTATION = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_PREFIX = 'container.seccomp.security.alpha.kubernetes.io/';
const APP_ARMOR_PREFIX = 'container.apparmor.security.beta.kubernetes.io/';

export function validatePodAnnotations(
  { metadata, spec }: PodTemplate,
  field: string,
): FieldErrors {
  return validateEntries(metadata?.annotations, field, (key, value, at) => {
    if (key === MIRROR_POD_ANNOTATION && !spec.nodeName)
      return [invalidValue(at, value, 'must set spec.nodeName if mirror pod annotation is set')];
    if (key === DELETION_COST_ANNOTATION)
      return errorsIf(
        !/^(0|-\d+|[1-9]\d*)$/.test(value) || (Number(value) | 0) !== Number(value),
        invalidValue(at, value, 'must be a 32bit integer'),
      );
    if (key === POD_SECCOMP_ANNOTATION || key.startsWith(SECCOMP_PREFIX))
      return validateSeccompAnnotation(`${field}.${key}`, value);
    if (!key.startsWith(APP_ARMOR_PREFIX)) return NO_ERRORS;
    const container = key.slice(APP_ARMOR_PREFIX.length);
    return [
      ...errorsIf(
        ![...spec.containers, ...(spec.initContainers ?? [])].some(
          ({ name }) => name === container,
        ),
        invalidValue(at, container, 'container not found'),
      ),
      ...errorsIf(
        !/^(|runtime\/default|unconfined|localhost\/.*)$/.test(value),
        invalidValue(at, value, `invalid AppArmor profile name: ${JSON.stringify(value)}`),
      ),
    ];
  });
}

function validateSeccompAnnotation(field: string, value: string): FieldErrors {
  if (value.startsWith('localhost/'))
    return validateWith(field, value.slice('localhost/'.length), checkRelativePath);
  return errorsIf(
    !['runtime/default', 'docker/default', 'unconfined'].includes(value),
    invalidValue(field, value, 'must be a valid seccomp profile'),
  );
}

/** A profile that is given both as an annotation and as a field must be the same in both. */
export function validateProfilesMatch({ metadata, spec }: PodTemplate, field: string): FieldErrors {
  const annotations = metadata?.annotations;
  if (annotations === undefined) return NO_ERRORS;
  const compare = (key: string, name: 'seccomp' | 'appArmor', owners: object[], at: string) => {
    const value = annotations[key]?.replace(/^docker\//, 'runtime/');
    const profile = owners
      .map((owner) => Object(owner).securityContext?.[`${name}Profile`])
      .find(Boolean);
    const expected = {
      Unconfined: 'unconfined',
      RuntimeDefault: 'runtime/default',
      Localhost: `localhost/${profile?.localhostProfile}`,
    }[String(profile?.type)];
    if (value === undefined || expected === undefined || value === expected) return NO_ERRORS;
    const isLocal = profile.type === 'Localhost' && value.startsWith('localhost/');
    return [
      forbiddenField(
        `${at}.securityContext.${name}Profile.${isLocal ? 'localhostProfile' : 'type'}`,
        `${name.toLowerCase()} ${isLocal ? 'profile' : 'type'} in annotation and field must match`,
      ),
    ];
  };
  return [
    ...compare(POD_SECCOMP_ANNOTATION, 'seccomp', [spec], field),
    ...validateAllContainers(spec, field, (container, at) =>
      compare(SECCOMP_PREFIX + container.name, 'seccomp', [container], at),
    ),
    ...validateAllContainers(spec, field, (container, at) =>
      compare(APP_ARMOR_PREFIX + container.name, 'appArmor', [container, spec], at),
    ),
  ];
}

/** Matches ValidatePodSpecificAnnotationUpdates. */
export function validatePodAnnotationUpdate(pod: Pod, before: Pod): FieldErrors {
  if (pod.metadata.annotations === before.metadata.annotations) return NO_ERRORS;
  const [current = {}, old = {}] = [pod.metadata.annotations, before.metadata.annotations];
  const field = 'metadata.annotations';
  const forbid = (keys: readonly string[], verb: string) =>
    keys.flatMap((key) => [
      ...errorsIf(
        key.startsWith(APP_ARMOR_PREFIX),
        forbiddenField(`${field}[${key}]`, `may not ${verb} AppArmor annotations`),
      ),
      ...errorsIf(
        key === MIRROR_POD_ANNOTATION,
        forbiddenField(`${field}[${key}]`, `may not ${verb} mirror pod annotation`),
      ),
    ]);
  return [
    ...forbid(
      Object.keys(old).filter((key) => old[key] !== current[key]),
      'remove or update',
    ),
    ...forbid(
      Object.keys(current).filter((key) => !(key in old)),
      'add',
    ),
    ...validatePodAnnotations(pod, field),
  ];
}
