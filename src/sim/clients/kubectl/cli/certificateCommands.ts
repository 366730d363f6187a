/** `certificate approve` and `certificate deny` (kubectl pkg/cmd/certificates). */

import { buildApiPath } from '../../../kube/api/api';
import {
  type CertificateSigningRequest,
  CSR_RESOURCE,
  hasCsrCondition,
  withCsrCondition,
} from '../../../kube/api/certificates';
import { createPrinter } from './objectPrinters';
import {
  fatal,
  hasManifests,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequestOrFail,
} from './program';
import { FILE_FLAGS, fetchObjects, OUTPUT_FLAGS, printResult, resolveTargets } from './resources';

const DECISIONS = {
  approve: { type: 'Approved', reason: 'KubectlApprove', opposite: 'Denied' },
  deny: { type: 'Denied', reason: 'KubectlDeny', opposite: 'Approved' },
};

function* runDecision(shell: Shell, verb: keyof typeof DECISIONS): Program {
  if (shell.args.length === 0 && !hasManifests(shell))
    fatal('one or more CSRs must be specified as <name> or -f <filename>');
  if (shell.getString('output') !== '') createPrinter(shell);
  const { type, reason, opposite } = DECISIONS[verb];
  const outcome = type.toLowerCase();
  const args = shell.args.map((name) =>
    name.includes('/') ? name : `${CSR_RESOURCE.resource}/${name}`,
  );
  for (const { kind, name, object } of yield* fetchObjects(
    shell,
    yield* resolveTargets(shell, args),
  )) {
    if (kind.kind !== 'CertificateSigningRequest') {
      shell.fail(
        `can only handle certificates.k8s.io CertificateSigningRequest objects, got ${kind.kind}`,
      );
      continue;
    }
    const csr = object as CertificateSigningRequest;
    if (hasCsrCondition(csr, opposite)) {
      shell.fail(`certificate signing request "${name}" is already ${opposite}`);
      continue;
    }
    const isDecided = hasCsrCondition(csr, type);
    const message = `This CSR was ${outcome} by kubectl certificate ${verb}.`;
    const body = isDecided ? csr : withCsrCondition(csr, { type, status: 'True', reason, message });
    if (!isDecided || shell.getBool('force')) {
      const path = buildApiPath(CSR_RESOURCE, { name, sub: 'approval' });
      yield* sendRequestOrFail(shell, { method: 'PUT', path, body });
    }
    printResult(shell, kind, csr, outcome);
  }
}

export const CERTIFICATE_COMMANDS: readonly KubectlCommand[] = (['approve', 'deny'] as const).map(
  (verb) => ({
    name: `certificate ${verb}`,
    description: `${verb === 'approve' ? 'Approve' : 'Deny'} a certificate signing request`,
    usage: '(NAME … | -f FILE)',
    flags: { ...FILE_FLAGS, ...OUTPUT_FLAGS, force: 'switch' },
    run: (shell) => runDecision(shell, verb),
  }),
);
