/** The write stage that validates an object before it is stored. */

import type { CertificateSigningRequest as Csr } from '../../kube/certificates';
import type { KubeObject, Pod } from '../../kube/types';
import { allocate } from '../admission/chain';
import { getRequestNamespace } from '../admission/plugin';
import { isCsrStatusWrite, validateCsrStatus } from '../kinds/certificateKind';
import { validateAdminAccess } from '../kinds/deviceRules';
import { eventKind, isEventKind } from '../kinds/eventKind';
import { NO_ERRORS } from '../kinds/fieldErrors';
import { getNameRule, validateForRelease } from '../kinds/gatedRules';
import type { Kind } from '../kinds/kind';
import { validatePodResize } from '../kinds/podResize';
import { DISALLOWED_BY_POLICY } from '../kinds/securityRules';
import { validateStatus } from '../kinds/statusRules';
import { validateObject } from '../kinds/validation';
import type { InFlightRequest, StageResult } from '../types';
import type { ApiServerContext } from './etcdClient';
import { isUserRequest } from './requestInfo';
import { PASSED } from './stageResults';
import { forbiddenStatus, invalidStatus, rejectWith } from './status';
import { updateRequest } from './updates';

export function runValidationStage(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { existing, info, request } = inFlight;
  const kind = inFlight.kind as Kind; // routing has set the kind
  const { subresource } = info;
  const isBuiltInStatus = subresource === 'status' && !kind.custom;
  if (inFlight.object === null || info.verb === 'delete') return PASSED;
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
  // The real server allocates first. This trial draws no random numbers, which the real one does later.
  let counter = 0;
  const object = allocate(ctx, inFlight, (bound) => counter++ % bound);
  if (!('metadata' in object)) return object;
  const { release, options } = ctx.state;
  const validate = (before: KubeObject | null) => {
    if (isCsrStatusWrite(kind, subresource))
      return validateCsrStatus(object as Csr, before as Csr, subresource);
    if (isBuiltInStatus) return validateStatus(kind.type, object, before as KubeObject);
    if (subresource === 'binding') return NO_ERRORS;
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
  const added = kind.getWarnings(object, existing);
  if (added.length === 0 && inFlight.warnings.length < 2) return PASSED;
  const warnings = [...new Set([...inFlight.warnings, ...added])];
  return { event: 'PASSED', flight: updateRequest(inFlight, { warnings }) };
}
