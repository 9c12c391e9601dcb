# An ordinary Lambda container image. Nothing in it is specific to Tepui.
# AWS's Lambda runtime determines the Node.js version.
FROM public.ecr.aws/lambda/nodejs:24
COPY package.json function.mjs ${LAMBDA_TASK_ROOT}/
RUN npm install --omit=dev
CMD ["function.handler"]
