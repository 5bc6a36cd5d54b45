# An image of your own app for the Helm chart. Copy this file into your project, which must install lolraft and
# @lolraft/raftctl from tarballs in vendor. It names each file, so that no key, token or data gets into the image.
FROM node:22-bookworm-slim
ENV NODE_ENV=production \
    PATH=/app/node_modules/.bin:$PATH
WORKDIR /app
COPY package.json package-lock.json ./
COPY vendor vendor
RUN npm ci --omit=dev --no-audit --no-fund
COPY out/main.mjs ./
USER node
CMD ["node", "main.mjs"]
