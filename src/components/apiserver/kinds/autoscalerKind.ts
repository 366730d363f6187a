import { kind } from './kind';

export const autoscalerKind = kind({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  resource: 'horizontalpodautoscalers',
  isNamespaced: true,
  shortNames: ['hpa'],
  categories: ['all'],
});
