/** Printed for `--token` beside a client certificate. See kubernetes/kubectl#1657. */
export const TOKEN_NOTICE =
  "Warning: Orrery: only --token is sent. The real kubectl also sends the kubeconfig's client certificate, which wins";
