# An ordinary Lambda container image. Nothing in it is specific to Tepui.
FROM public.ecr.aws/lambda/nodejs:22
COPY package.json function.mjs ${LAMBDA_TASK_ROOT}/
RUN npm install --omit=dev
CMD ["function.handler"]
