ARG BASE=node:26-slim
FROM ${BASE}
WORKDIR /app
COPY package.json .
RUN npm install --omit=dev
COPY . .
USER node
CMD ["node", "web.js"]
