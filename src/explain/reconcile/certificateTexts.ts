/** The texts of the signing controller's reconcile. */

import type { signingChart } from '../../sim/control-plane/controller-manager/controllers/certificates';
import { READ_CACHE } from './commonTexts';
import type { ReconcileTexts } from './types';

export const signingTexts: ReconcileTexts<typeof signingChart> = {
  name: { en: 'Certificate signing', ko: '인증서 서명' },
  states: {
    getRequest: READ_CACHE,
    checkRequest: [
      { en: 'Check the request', ko: '요청 검사' },
      {
        en: 'Checks the subject, names and usages against the rules of the signer.',
        ko: '주체, 이름, 용도가 서명자의 규칙에 맞는지 확인해요.',
      },
    ],
    markFailed: [
      { en: 'Mark as failed', ko: '실패로 표시' },
      {
        en: 'Adds the Failed condition, with the reason.',
        ko: '이유와 함께 Failed 컨디션을 추가해요.',
      },
    ],
    issueCertificate: [
      { en: 'Issue certificate', ko: '인증서 발급' },
      {
        en: 'Writes the certificate to the status. In the simulation it has no real signature.',
        ko: '상태에 인증서를 기록해요. 시뮬레이션의 인증서에는 실제 서명이 없어요.',
      },
    ],
  },
  guards: {
    isFinished: {
      label: { en: 'finished', ko: '처리 끝남' },
      yes: {
        en: 'The request is issued, denied or failed.',
        ko: '이미 발급, 거부 또는 실패한 요청이에요.',
      },
      no: { en: 'The request is still open.', ko: '아직 처리가 끝나지 않은 요청이에요.' },
    },
    awaitsApproval: {
      label: { en: 'awaiting approval', ko: '승인 대기' },
      yes: {
        en: 'The request stays Pending until it is approved.',
        ko: '승인될 때까지 요청은 Pending으로 남아요.',
      },
      no: { en: 'The request is approved.', ko: '승인된 요청이에요.' },
    },
    hasOtherSigner: {
      label: { en: 'other signer', ko: '다른 서명자' },
      yes: ({ signer }) => ({
        en: `Another controller must sign for ${signer}.`,
        ko: `${signer} 서명은 다른 컨트롤러가 맡아야 해요.`,
      }),
      no: { en: 'The signer is built into Kubernetes.', ko: '쿠버네티스에 내장된 서명자예요.' },
    },
    isRefused: {
      label: { en: 'breaks a rule', ko: '규칙 위반' },
      yes: ({ refusal }) => ({
        en: `The signer rejects it: ${refusal}.`,
        ko: `서명자가 거부해요: ${refusal}.`,
      }),
      no: {
        en: 'The request meets the rules of the signer.',
        ko: '요청이 서명자의 규칙에 맞아요.',
      },
    },
  },
};
