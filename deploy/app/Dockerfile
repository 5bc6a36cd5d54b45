# An image of your own app for the Helm chart. Copy this file into your project, whose dependencies must include
# lolraft and @lolraft/raftctl.
FROM node:22-bookworm-slim
ENV NODE_ENV=production \
    PATH=/app/node_modules/.bin:$PATH
WORKDIR /app
COPY . .
RUN npm ci --omit=dev --no-audit --no-fund
USER node
CMD ["node", "main.js"]
