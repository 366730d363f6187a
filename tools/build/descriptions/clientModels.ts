/**
 * Returns the names that the generated Kubernetes client may have for a type of `fields.json`, most
 * likely first. A name that several API groups use has a prefix: `RbacSubject` is `RbacV1Subject`.
 */
export function listClientModelNames(type: string): string[] {
  return [
    ...['V2', 'V1', 'CoreV1', 'AuthenticationV1'].map((prefix) => prefix + type),
    type.replace(/^[A-Z][a-z]+/, '$&V1'),
    type,
  ];
}
