/** Reads the audit policy and opens the audit log (apiserver pkg/apis/audit/validation). */

import { checkDnsSubdomain } from '../../../kube/api/nameRules';
import {
  decodeDocument,
  formatAggregate,
  type Shape,
} from '../../../kube/component-base/configFile';
import {
  AUDIT_LEVELS,
  AUDIT_STAGES,
  type AuditPolicy,
  type AuditRule,
} from '../../../kube/config/commandLine';
import { getParent } from '../../../nodes/shell/files';
import { fail, orFail, type Startup, toAbsolutePath } from '../startup';

const AUDIT_POLICY_TYPE = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy' };

const NAMES: Shape = ['string'];
const RULE: Shape = {
  $: 'PolicyRule',
  level: 'v1.Level',
  users: NAMES,
  userGroups: NAMES,
  verbs: NAMES,
  namespaces: NAMES,
  nonResourceURLs: NAMES,
  omitStages: ['v1.Stage'],
  resources: [{ $: 'GroupResources', group: 'string', resources: NAMES, resourceNames: NAMES }],
};

/** Null if auditing is off. */
export function setUpAudit(startup: Startup): AuditPolicy | null {
  const path = startup.getFlag('audit-policy-file');
  const prefix = 'loading audit policy file: ';
  const policy = path
    ? parseAuditPolicy(
        orFail(startup.readFile(path), `${prefix}failed to read file path "${path}": `),
      )
    : null;
  if (typeof policy === 'string') fail(`${prefix}${policy}: from file ${path}`);
  checkLogFile(startup);
  return policy;
}

function checkLogFile({ getFlag, readFile, mounts }: Startup): void {
  const name = getFlag('audit-log-path');
  if (name === '' || name === '-') return;
  const path = toAbsolutePath(name);
  const isFolder = (other: string) => {
    const content = readFile(other);
    return content instanceof Error && content.message.endsWith('is a directory');
  };
  if (isFolder(path)) fail(`ensureLogFile: open ${name}: is a directory`);
  if (!mounts.findLast((mount) => `${path}/`.startsWith(`${mount.path}/`))?.isReadOnly) return;
  const call = isFolder(getParent(path)) ? `open ${name}` : `mkdir ${getParent(path)}`;
  fail(`ensureLogFile: ${call}: read-only file system`);
}

function parseAuditPolicy(text: string): AuditPolicy | string {
  const policy = decodeDocument<Partial<AuditPolicy>>(text, {
    ...AUDIT_POLICY_TYPE,
    scheme: 'pkg/audit/scheme.go:30',
    fields: { omitStages: ['v1.Stage'], rules: [RULE] },
  });
  if (policy instanceof Error) return `failed decoding: ${policy.message}`;
  if (policy.apiVersion === undefined)
    return 'unknown group version field audit.k8s.io/__internal, Kind=Policy in policy';
  const { rules = [] } = policy;
  const errors = [
    ...validateStages(policy),
    ...rules.flatMap((rule, i) => validateRule(rule).map((error) => `rules[${i}].${error}`)),
  ];
  if (errors.length > 0) return formatAggregate(errors);
  return rules.length > 0 ? { ...policy, rules } : 'loaded illegal policy with 0 rules';
}

const invalid = (field: string, value: unknown, reason: string) =>
  `${field}: Invalid value: ${JSON.stringify(value)}: ${reason}`;

function validateStages({ omitStages = [] }: Pick<AuditRule, 'omitStages'>): string[] {
  return omitStages.flatMap((stage, i) =>
    AUDIT_STAGES.includes(stage)
      ? []
      : invalid(`omitStages[${i}]`, stage, `allowed stages are ${AUDIT_STAGES}`),
  );
}

function validateUrl(url: string, i: number): string[] {
  return [
    url !== '*' && !url.startsWith('/') && "non-resource URL rules must begin with a '/' character",
    /\*./.test(url) && "non-resource URL wildcards '*' must be the final character of the rule",
  ].flatMap((reason) => (reason ? invalid(`nonResourceURLs[${i}]`, url, reason) : []));
}

function validateRule(rule: AuditRule): string[] {
  const { level, nonResourceURLs: urls = [], resources = [], namespaces = [] } = rule;
  const levelError = level
    ? `Unsupported value: "${level}": supported values: "${AUDIT_LEVELS.join('", "')}"`
    : 'Required value';
  const errors = [
    ...(AUDIT_LEVELS.includes(level) ? [] : [`level: ${levelError}`]),
    ...urls.flatMap(validateUrl),
  ];
  for (const { group, resources: names = [], resourceNames = [] } of resources) {
    const reason = group ? checkDnsSubdomain(group).join() : '';
    if (reason !== '') errors.push(invalid('resources.group', group, reason));
    if (resourceNames.length > 0 && names.length === 0)
      errors.push(
        invalid(
          'resources.resourceNames',
          resourceNames,
          'using resourceNames requires at least one resource',
        ),
      );
  }
  errors.push(...validateStages(rule));
  if (urls.length > 0 && resources.length + namespaces.length > 0)
    errors.push(
      invalid(
        'nonResourceURLs',
        urls,
        'rules cannot apply to both regular resources and non-resource URLs',
      ),
    );
  return errors;
}
