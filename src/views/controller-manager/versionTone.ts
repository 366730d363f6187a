import { getWorkloadTone } from '../../viz/kit/describePods';
import type { Tone } from '../../viz/marks';

const VERSION_TONES: readonly Tone[] = ['w2', 'w5', 'w4', 'w1'];

/** A Deployment's first version has the workload's color. Later ones take the others in turn. */
export function getVersionTone(deployment: string, index: number): Tone {
  const ownTone = getWorkloadTone(deployment);
  const tones = [ownTone, ...VERSION_TONES.filter((tone) => tone !== ownTone)];
  return tones[index % tones.length] ?? ownTone;
}
