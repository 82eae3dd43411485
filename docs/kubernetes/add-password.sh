#!/bin/sh
# Lets pods that run without a password log in to those of redis.yaml, so that a rolling update can fail over.
# Start when all pods are ready:
# 1. Create the Secret, as in docs/reference/kubernetes.md.
# 2. Give your applications the password AND the user name `default`, for both the nodes and the sentinels.
#    With the user name, a server without a password accepts the login too.
# 3. Run this script. Every reply must be OK. Otherwise the master's pod cannot fail over before it stops, and
#    writes can be lost.
# 4. Run `kubectl apply -f docs/kubernetes/redis.yaml`, and wait for `kubectl rollout status statefulset/redis`.
#    If a container of an old pod restarts before then, repeat step 3.
# 5. Run `kubectl delete configmap redis-start`, which has the scripts of the old pods.
secret() { kubectl get secret redis -o 'jsonpath={.data.password}' | base64 -d; }
for pod in redis-0 redis-1 redis-2; do
  cli() { kubectl exec -i $pod -c redis -- redis-cli "$@"; }
  secret | cli -x CONFIG SET masteruser default masterauth
  secret | cli -x -p 26379 SENTINEL SET mymaster auth-user default auth-pass
  echo SENTINEL CONFIG SET sentinel-user default | cli -p 26379
  secret | cli -x -p 26379 SENTINEL CONFIG SET sentinel-pass
done
