# The image of find-job.yaml. From the repository's root:
#   docker build -f docs/find.Dockerfile -t localhost/orrery-find:local .
FROM node:20-slim
WORKDIR /orrery
COPY package.json package-lock.json .npmrc tsconfig.json ./
# With the tools of development: tsx, which runs the sources, is one of them.
RUN npm ci && npm cache clean --force
COPY public public
COPY src src
USER 1000
ENTRYPOINT ["node", "--import", "tsx", "src/cli/run.ts", "find"]
