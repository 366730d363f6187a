/** The write stage that validates an object before it is stored. */

import type { CertificateSigningRequest as Csr } from '../../../kube/api/certificates';
import type { KubeObject, Pod, Status } from '../../../kube/api/types';
import { allocate } from '../admission/chain';
import { getRequestNamespace } from '../admission/plugin';
import { isCsrStatusWrite, validateCsrStatus } from '../kinds/certificateKind';
import { validateAdminAccess } from '../kinds/deviceRules';
import { validateEphemeralContainersUpdate } from '../kinds/ephemeralContainers';
import { eventKind, isEventKind } from '../kinds/eventKind';
import { errorsIf, invalidValue } from '../kinds/fieldErrors';
import { getNameRule, validateForRelease } from '../kinds/gatedRules';
import { markEmptyFields } from '../kinds/goValues';
import type { Kind } from '../kinds/kind';
import { validateNamespaceFinalize } from '../kinds/namespaceKind';
import { validatePodResize } from '../kinds/podResize';
import { DISALLOWED_BY_POLICY } from '../kinds/securityRules';
import { validateUnallocatedService } from '../kinds/serviceRules';
import { validateStatus } from '../kinds/statusRules';
import { validateObject } from '../kinds/validation';
import type { InFlightRequest, StageResult } from '../types';
import type { ApiServerContext } from './etcdClient';
import { getUndecodedObject } from './patchDecoding';
import { isUserRequest } from './requestInfo';
import { PASSED } from './stageResults';
import { forbiddenStatus, invalidStatus, rejectWith } from './status';
import { updateRequest } from './updates';

export function runValidationStage(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { existing, info, request } = inFlight;
  const kind = inFlight.kind as Kind; // routing has set the kind
  const { subresource } = info;
  const isBuiltInStatus = subresource === 'status' && !kind.custom && existing !== null;
  if (inFlight.object === null || info.verb === 'delete' || subresource === 'binding')
    return PASSED;
  if (isBuiltInStatus && !isUserRequest(request) && !isCsrStatusWrite(kind, subresource))
    return PASSED;
  if (existing === null && kind.custom?.isEnding)
    return rejectWith(
      forbiddenStatus(
        kind,
        inFlight.object.metadata.name,
        'create not allowed while custom resource definition is terminating',
      ),
    );
  const typeRejection = kind.custom && subresource === '' && checkCustomType(kind, inFlight);
  if (typeRejection) return rejectWith(typeRejection);
  // The real server allocates first. Unlike the final allocation, this trial draws no random numbers.
  let counter = 0;
  const allocated = allocate(ctx, inFlight, (bound) => bound - 1 - (counter++ % bound));
  if (!('metadata' in allocated)) return allocated;
  const { release, options } = ctx.state;
  const validate = (object: KubeObject, before: KubeObject | null) => {
    if (isCsrStatusWrite(kind, subresource))
      return validateCsrStatus(object as Csr, before as Csr, subresource);
    if (isBuiltInStatus) return validateStatus(kind.type, object, before as KubeObject);
    if (subresource === 'status' && kind.type === 'Service')
      return validateUnallocatedService(object);
    if (subresource === 'finalize') return validateNamespaceFinalize(object);
    if (subresource === 'ephemeralcontainers')
      return validateEphemeralContainersUpdate(object as Pod, before as Pod);
    if (subresource === 'resize') return validatePodResize(object as Pod, before as Pod, release);
    const errors = validateForRelease(kind, object, before, release);
    if (existing !== null || !kind.kind.startsWith('ResourceClaim') || kind.custom) return errors;
    const { spec } = Object(object);
    return [
      ...validateAdminAccess(spec.spec ?? spec, getRequestNamespace(ctx, inFlight) ?? null),
      ...errors,
    ];
  };
  const nameRule = getNameRule(kind, release);
  const object = isUserRequest(request)
    ? markEmptyFields(allocated, getUndecodedObject(inFlight))
    : allocated;
  const causes = validateObject(
    kind,
    { object, before: existing, subresource, nameRule },
    validate,
  ).filter(
    ({ message }) => !(options['allow-privileged'] && message?.endsWith(DISALLOWED_BY_POLICY)),
  );
  // An Event is validated as a core Event, whichever group it came through.
  if (causes.length > 0)
    return rejectWith(
      invalidStatus(isEventKind(kind) ? eventKind : kind, object.metadata.name, causes),
    );
  if (isBuiltInStatus) return PASSED;
  const added = kind.getWarnings(allocated, existing, ctx.state.release);
  if (added.length === 0 && inFlight.warnings.length < 2) return PASSED;
  const warnings = [...new Set([...inFlight.warnings, ...added])];
  return { event: 'PASSED', flight: updateRequest(inFlight, { warnings }) };
}

/** A custom resource is decoded whatever type it names (customresource/validator.go). */
function checkCustomType(kind: Kind, inFlight: InFlightRequest): Status | null {
  const sent = getUndecodedObject(inFlight) as KubeObject;
  const named = { kind: sent.kind, apiVersion: sent.apiVersion.replace(/^\//, '') };
  const causes = (['kind', 'apiVersion'] as const).flatMap((field) =>
    errorsIf(
      named[field] !== kind[field],
      invalidValue(field, named[field], `must be ${kind[field]}`),
    ),
  );
  return causes.length === 0
    ? null
    : invalidStatus(named, inFlight.object?.metadata.name ?? '', causes);
}
