/**
 * Writes the status of a ValidatingAdmissionPolicy (pkg/controller/validatingadmissionpolicystatus).
 * Of upstream's type checks it has one: fields that the matched built-in kinds do not have.
 */

import type { BuiltInKind } from '../../../kube/api/api';
import { buildApiPath, getApiGroup } from '../../../kube/api/api';
import { API_TYPES } from '../../../kube/api/fieldTypes';
import type { KubeObject } from '../../../kube/api/types';
import type { Controller } from '../../../kube/controller-runtime/controller';
import {
  callApi,
  defineController,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';

const INFORMER = 'admissionregistration/policies';
const POLICIES = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  resource: 'validatingadmissionpolicies',
};
/** maxTypesToCheck */
const MAX_KINDS = 10;
/** A string literal, or a chain of fields from `object` or `oldObject` that does not end in a call. */
const SELECTION_PATTERN =
  /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|(?<![\w.])(object|oldObject)((?:\.\w+\b(?!\())+)/g;

interface Policy extends KubeObject {
  readonly spec: {
    readonly matchConstraints?: {
      readonly resourceRules?: readonly Readonly<
        Partial<Record<'apiGroups' | 'apiVersions' | 'resources', readonly string[]>>
      >[];
    };
    readonly validations?: readonly {
      readonly expression: string;
      readonly messageExpression?: string;
    }[];
  };
  readonly status?: { readonly observedGeneration?: number };
}

export const createPolicyStatusController = (builtInKinds: readonly BuiltInKind[]): Controller =>
  defineController<null>({
    name: 'validatingadmissionpolicy-status-controller',
    wakesOn: 'policies',
    workers: 5,
    retries: Number.POSITIVE_INFINITY,
    memory: null,
    eventHandlers: {},
    privateInformers: { [INFORMER]: { ...POLICIES, query: '' } },
    onPrivateChange({ informer, type, object }, ctx) {
      if (informer === INFORMER && type !== 'deleted') ctx.enqueue(object.metadata.name);
    },
    *sync({ caches, key: name }) {
      const policy = caches.informers.get(INFORMER)?.objects.get(name) as Policy | undefined;
      const { generation = 0 } = policy?.metadata ?? {};
      if (policy === undefined || generation <= (policy.status?.observedGeneration ?? 0)) return;
      const expressionWarnings = listWarnings(policy, builtInKinds);
      const typeChecking = expressionWarnings.length === 0 ? {} : { expressionWarnings };
      const response = yield* callApi({
        method: 'PATCH',
        path: `${buildApiPath(POLICIES, { name, sub: 'status' })}?fieldManager=validatingadmissionpolicy-status&force=true`,
        headers: { 'content-type': 'application/apply-patch+yaml' },
        body: {
          apiVersion: POLICIES.apiVersion,
          kind: 'ValidatingAdmissionPolicy',
          metadata: { name },
          status: { observedGeneration: generation, typeChecking },
        },
      });
      if (response.code !== 404) yield* unwrapResponse(response);
    },
  });

function listWarnings({ spec }: Policy, builtInKinds: readonly BuiltInKind[]) {
  const kinds = listMatchedKinds(spec, builtInKinds);
  return (spec.validations ?? []).flatMap((validation, i) =>
    (['expression', 'messageExpression'] as const).flatMap((field) => {
      const warning = kinds
        .map((kind) => checkFields(kind, validation[field] ?? ''))
        .filter(Boolean)
        .join('\n');
      return warning === '' ? [] : { fieldRef: `spec.validations[${i}].${field}`, warning };
    }),
  );
}

/** A rule with a wildcard as its group or version is not checked. */
function listMatchedKinds(
  { matchConstraints }: Policy['spec'],
  builtInKinds: readonly BuiltInKind[],
): BuiltInKind[] {
  const rules = (matchConstraints?.resourceRules ?? []).filter(
    ({ apiGroups = [], apiVersions = [] }) => ![...apiGroups, ...apiVersions].includes('*'),
  );
  const toKey = ({ apiVersion, kind }: BuiltInKind) =>
    `${getApiGroup(apiVersion)} ${apiVersion} ${kind}`;
  return builtInKinds
    .filter(({ apiVersion, resource }) =>
      rules.some(
        ({ apiGroups, apiVersions, resources }) =>
          apiGroups?.includes(getApiGroup(apiVersion)) &&
          apiVersions?.includes(apiVersion.replace(/.*\//, '')) &&
          resources?.includes(resource),
      ),
    )
    .sort((a, b) => (toKey(a) < toKey(b) ? -1 : 1))
    .slice(0, MAX_KINDS);
}

/** Returns CEL's errors for the undefined fields in an expression, or ''. */
function checkFields({ apiVersion, kind, type }: BuiltInKind, expression: string): string {
  const errors = expression.split('\n').flatMap((line, row) =>
    [...line.matchAll(SELECTION_PATTERN)].flatMap(({ 1: root = '', 2: chain = '', index }) => {
      let [owner, column] = [type, index + root.length];
      for (const field of chain.split('.').slice(1)) {
        const fields = API_TYPES[owner];
        if (fields === undefined || Array.isArray(fields)) break;
        // A field whose name is a reserved word may be written as `__namespace__`.
        const inner = new Map(Object.entries(fields)).get(field.replace(/^__(\w+)__$/, '$1'));
        // The last field in `has(…)` is reported at the parenthesis.
        const isTested =
          line.slice(0, index).endsWith('has(') && line[column + field.length + 1] === ')';
        const at = isTested ? index - 1 : column;
        if (inner === undefined)
          return `ERROR: <input>:${row + 1}:${at + 1}: undefined field '${field}'\n | ${line}\n | ${'.'.repeat(at)}^`;
        [owner, column] = [inner.replace('!', ''), column + field.length + 1];
      }
      return [];
    }),
  );
  const prefix = `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;
  return errors.length === 0 ? '' : `${prefix}: ${errors.join('\n')}\n`;
}
