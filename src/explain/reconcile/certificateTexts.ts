/** The texts of the signing controller's reconcile. */

import type { signingChart } from '../../sim/control-plane/controller-manager/controllers/certificates';
import { READ_CACHE } from './commonTexts';
import type { ReconcileTexts } from './types';

export const signingTexts: ReconcileTexts<typeof signingChart> = {
  name: ['Certificate signing', '인증서 서명'],
  states: {
    getRequest: READ_CACHE,
    checkRequest: [
      ['Check the request', '요청 검사'],
      [
        'Checks the subject, names and usages against the rules of the signer.',
        '주체, 이름, 용도가 서명자의 규칙에 맞는지 확인해요.',
      ],
    ],
    markFailed: [
      ['Mark as failed', '실패로 표시'],
      ['Adds the Failed condition, with the reason.', '이유와 함께 Failed 컨디션을 추가해요.'],
    ],
    issueCertificate: [
      ['Issue certificate', '인증서 발급'],
      [
        'Writes the certificate to the status. In the simulation it has no real signature.',
        '상태에 인증서를 기록해요. 시뮬레이션의 인증서에는 실제 서명이 없어요.',
      ],
    ],
  },
  guards: {
    isFinished: {
      label: ['finished', '처리 끝남'],
      yes: ['The request is issued, denied or failed.', '이미 발급, 거부 또는 실패한 요청이에요.'],
      no: ['The request is still open.', '아직 처리가 끝나지 않은 요청이에요.'],
    },
    awaitsApproval: {
      label: ['awaiting approval', '승인 대기'],
      yes: [
        'The request stays Pending until it is approved.',
        '승인될 때까지 요청은 Pending으로 남아요.',
      ],
      no: ['The request is approved.', '승인된 요청이에요.'],
    },
    hasOtherSigner: {
      label: ['other signer', '다른 서명자'],
      yes: ({ signer }) => [
        `Another controller must sign for ${signer}.`,
        `${signer} 서명은 다른 컨트롤러가 맡아야 해요.`,
      ],
      no: ['The signer is built into Kubernetes.', '쿠버네티스에 내장된 서명자예요.'],
    },
    isRefused: {
      label: ['breaks a rule', '규칙 위반'],
      yes: ({ refusal }) => [
        `The signer rejects it: ${refusal}.`,
        `서명자가 거부해요: ${refusal}.`,
      ],
      no: ['The request meets the rules of the signer.', '요청이 서명자의 규칙에 맞아요.'],
    },
  },
};
