/**
 * Before engine 18, metrics-server had no readiness probe. Its pod's name follows from the template,
 * and saved commands use that name.
 */

export function toLegacyMetricsManifest(manifest: string): string {
  return manifest.replace(/^ {8}readinessProbe:\n( {10}.*\n)+/m, '');
}
