/** Chooses the objects of a patch or a replacement (kustomize api/types/selector.go). */

import { asFields } from '../../../../base/kernel/json';
import { CelError, compileRegexp, hasMatch } from '../../../../base/text/re2';
import { matchesRequirements, parseSelectorOrError } from '../../../../kube/api/labelSelectors';
import { type Entry, getChild, getText } from './entries';
import { refuse } from './errors';
import { getEffectiveNamespace, getId, getOriginalId, type Resource } from './resources';

/** `entry` is where the Go regular expression is written. */
export function compilePattern(entry: Entry, pattern: string): (text: string) => boolean {
  try {
    const steps = compileRegexp(pattern);
    return (text) => hasMatch(steps, text, () => {});
  } catch (error) {
    if (error instanceof CelError) refuse(entry, error.message, 'field');
    throw error;
  }
}

/** Each part of a target's id is a regular expression. */
export function selectTargets(resources: readonly Resource[], target: Entry): Resource[] {
  function compileField(key: string): (text: string) => boolean {
    const pattern = getText(target, key);
    if (pattern === '') return () => true;
    if (/^[\w-]+$/.test(pattern)) return (text) => text === pattern;
    return compilePattern(getChild(target, key), `^(?:${pattern})$`);
  }
  const [isGroup, isVersion] = [compileField('group'), compileField('version')];
  const isKind = compileField('kind');
  const [isName, isNamespace] = [compileField('name'), compileField('namespace')];
  return resources.filter((resource) => {
    const id = getId(resource.manifest);
    const ids = [getOriginalId(resource), id];
    return (
      isKind(id.kind) &&
      isGroup(id.group) &&
      isVersion(id.version) &&
      ids.some(({ name }) => isName(name)) &&
      ids.map(getEffectiveNamespace).some(isNamespace) &&
      matchesSelectors(resource, target)
    );
  });
}

/** Checks `labelSelector` and `annotationSelector`. */
export function matchesSelectors({ manifest }: Resource, selector: Entry): boolean {
  function matches(key: string, pairs: unknown): boolean {
    const requirements = parseSelectorOrError(getText(selector, key));
    if (typeof requirements === 'string') refuse(getChild(selector, key), requirements, 'field');
    return matchesRequirements(requirements, toStrings(pairs));
  }
  const { labels, annotations } = asFields(manifest.metadata);
  return matches('labelSelector', labels) && matches('annotationSelector', annotations);
}

/** Kustomize reads labels, annotations and data as text, whatever their type in YAML. */
export function toStrings(pairs: unknown): Record<string, string> {
  return Object.fromEntries(
    Object.entries(asFields(pairs)).map(([key, value]) => [
      key,
      value === undefined || value instanceof Object ? '' : String(value),
    ]),
  );
}
