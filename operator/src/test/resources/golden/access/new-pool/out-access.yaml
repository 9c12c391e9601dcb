audiences:
- tepui.dev/default.shop
authentication: Required
issuers:
- audience: tepui.dev
  issuer: https://kubernetes.default.svc
  keys:
    keys: []
keys:
- id: AKIAHGN3Z2CVGFVJ75OR
  secret: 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
  source: made-uid
sessionKeys:
- key: c/VO3dRcC4Jqz8yRPPV4jni4uf6cBRV7rOPT/jOQrCE=
  number: 1
