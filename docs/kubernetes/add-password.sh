#!/bin/sh
# Lets pods that run without a password log in to those of redis.yaml, so that a rolling update can fail over.
# Run it after you have created the Secret, and before you apply the manifest. Every reply must be OK.
secret() { kubectl get secret redis -o 'jsonpath={.data.password}' | base64 -d; }
for pod in redis-0 redis-1 redis-2; do
  cli() { kubectl exec -i $pod -c redis -- redis-cli "$@"; }
  secret | cli -x CONFIG SET masteruser default masterauth
  secret | cli -x -p 26379 SENTINEL SET mymaster auth-user default auth-pass
  echo SENTINEL CONFIG SET sentinel-user default | cli -p 26379
  secret | cli -x -p 26379 SENTINEL CONFIG SET sentinel-pass
done
