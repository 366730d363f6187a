import { hasOtherSpec, kind, withEmptyStatus } from './kind';
import { pathSegment } from './metadataRules';

export const mutatingWebhookKind = kind({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'MutatingWebhookConfiguration',
  resource: 'mutatingwebhookconfigurations',
  isNamespaced: false,
  categories: ['api-extensions'],
  subresources: [],
});

export const validatingWebhookKind = kind({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  resource: 'validatingwebhookconfigurations',
  isNamespaced: false,
  categories: ['api-extensions'],
  subresources: [],
});

export const policyKind = kind({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingAdmissionPolicy',
  resource: 'validatingadmissionpolicies',
  isNamespaced: false,
  categories: ['api-extensions'],
  renewed: hasOtherSpec,
  created: withEmptyStatus,
});

export const policyBindingKind = kind({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingAdmissionPolicyBinding',
  resource: 'validatingadmissionpolicybindings',
  isNamespaced: false,
  categories: ['api-extensions'],
  subresources: [],
  renewed: hasOtherSpec,
});

export const apiServiceKind = kind({
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  resource: 'apiservices',
  isNamespaced: false,
  categories: ['api-extensions'],
  created: withEmptyStatus,
  name: pathSegment,
  prefix: '/registry/apiregistration.k8s.io/apiservices/',
});
