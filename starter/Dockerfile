FROM node:26-bookworm-slim AS build
WORKDIR /app
COPY . .
RUN npm ci && npm run build && npm prune --omit=dev

# The image gets only these folders, so that no key, token or data gets into it.
FROM node:26-bookworm-slim
ENV NODE_ENV=production HOST=0.0.0.0 PATH=/app/node_modules/.bin:$PATH
WORKDIR /app
COPY --from=build /app/package.json ./
COPY --from=build /app/node_modules node_modules
COPY --from=build /app/dist dist
COPY --from=build /app/drizzle drizzle
USER node
RUN raftctl --version # The chart needs this command.
CMD ["node", "--enable-source-maps", "dist/server.js"]
