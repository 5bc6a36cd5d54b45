# For lol's Helm chart. Set your image, and the namespace of your ingress controller.
kind: app
image: registry.example/seats:1
ports: { web: 3000 }
# backup: { to: s3://BUCKET/seats, secret: seats-bucket }
env:
  - { name: LOGIN_SECRET, valueFrom: { secretKeyRef: { name: seats-login, key: secret } } }
networkPolicy:
  ports:
    web: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } } }]
