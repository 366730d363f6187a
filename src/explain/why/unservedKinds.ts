/** Explains a command that has failed because the cluster does not serve a manifest's kind. */

import { diagnoseUnservedKind, type UnservedKind } from '../../diagnosis/unservedKinds';
import type { LocalizedText } from '../../i18n/text';
import { type Command, listWarnings } from './commands';
import { DEPENDENCY_TEXTS as TEXTS } from './dependencyTexts';
import { createStartSuspect, type WhyFinding } from './finding';
import type { Scope } from './scope';

const KUBECTL = 'kubectl/kubectl';

export function checkUnservedKind(scope: Scope, command: Command): WhyFinding | null {
  const unserved = diagnoseUnservedKind(scope.run, command.error, listWarnings(command));
  if (unserved === null) return null;
  const { kind, apiVersion, warning } = unserved;
  return {
    id: `kind:${apiVersion}/${kind}`,
    subject: KUBECTL,
    text: TEXTS.kindNotServed(kind, apiVersion),
    quote: warning,
    typedAt: command.since,
    listSuspects: () => ({ initial: [createStartSuspect(KUBECTL, advise(unserved))] }),
  };
}

function advise(unserved: UnservedKind): LocalizedText {
  switch (unserved.cause) {
    case 'otherVersion':
      return TEXTS.needsVersion(unserved.served);
    case 'noVersion':
      return TEXTS.noVersionServed();
    case 'noDefinition':
      return TEXTS.noDefinition(unserved.kind);
  }
}
