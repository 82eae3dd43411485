# A master, two replicas and three sentinels, for development only: there are no passwords.
#
#   docker compose -f docs/compose.yaml up
#   redis-cli -p 26379 SENTINEL FAILOVER mymaster    # a planned failover
#   docker compose -f docs/compose.yaml kill redis-1 # a crash
#
# All servers share one network namespace. The addresses that they announce (127.0.0.1) therefore work both among
# them and on the host. A test runs the server commands of this file, but not under Docker.
name: switchmaster

# An empty node waits for a master, because it would erase its replicas. If all nodes are empty, run `docker compose down`.
# Sentinel saves each node's role in redis.conf. A --replicaof flag would reset the role at every start.
# Only the role is kept: the entrypoint loads the image's modules, and Redis exits if the file lists them too.
# appendonly, repl-diskless-sync-delay and repl-backlog-size belong together: see production.md#persistence.
# There is no restart policy, so that a crashed master stays down until the failover is over.
x-node: &node
  image: redis:8
  network_mode: service:network
  command:
    - sh
    - -c
    - |
      views() {
        for port in 26379 26380 26381; do
          timeout 2 redis-cli -p $$port SENTINEL MASTER mymaster 2>/dev/null |
            awk '{ of[last] = $$0; last = $$0 } END { if (NR) print of["config-epoch"], of["port"], of["num-slaves"] }'
        done
      }
      trap exit TERM
      until ls | grep -q ^appendonly; do
        master=$$(views | sort -rn | awk 'NR == 1 { print $$2 }')
        [ -n "$$master" ] && timeout 2 redis-cli -p $$master PING 2>/dev/null | grep -q . && break
        [ $$(views | grep -c ' 0$$') = 3 ] && break
        echo "This node is empty. Waiting for a master, or for three sentinels that know no replica."
        sleep 1
      done
      [ $${master:=6381} = $$PORT ] || ROLE="replicaof 127.0.0.1 $$master"
      test -f redis.conf && ROLE=$$(grep ^replicaof redis.conf)
      echo "$$ROLE" > redis.conf
      exec docker-entrypoint.sh redis-server redis.conf --port $$PORT --bind 0.0.0.0 --protected-mode no \
        --appendonly yes --repl-diskless-sync-delay 0 --repl-backlog-size 64mb

# After a full stop, the sentinels wait up to five minutes for the master. They may then promote an outdated replica, which loses
# the writes that it missed. To end the wait, stop any outdated node, and run `docker compose exec sentinel-1 touch start-now`.
x-sentinel: &sentinel
  <<: *node
  command:
    - sh
    - -c
    - |
      test -f sentinel.conf || cat > sentinel.conf <<EOF
      port $$PORT
      bind 0.0.0.0
      protected-mode no
      sentinel monitor mymaster 127.0.0.1 6381 2
      sentinel down-after-milliseconds mymaster 1000
      sentinel failover-timeout mymaster 5000
      EOF
      master=$$(awk '$$2 == "monitor" { print $$5 }' sentinel.conf)
      deadline=$$(($$(date +%s) + 300))
      trap exit TERM
      rm -f start-now
      while grep -q known-replica sentinel.conf && [ ! -e start-now ] && [ $$(date +%s) -lt $$deadline ]; do
        # A running sentinel may have replaced that master.
        for port in $$master 26379 26380 26381; do
          timeout 2 redis-cli -p $$port PING 2>/dev/null | grep -q . && break 2
        done
        echo "Waiting up to five minutes for the master on port $$master, which may have newer data than its replicas."
        sleep 1
      done
      exec redis-server sentinel.conf --sentinel

services:
  # Owns the namespace, so that any server can be stopped.
  network:
    image: redis:8
    command: [sleep, infinity]
    init: true
    ports:
      - 127.0.0.1:6381-6383:6381-6383
      - 127.0.0.1:26379-26381:26379-26381

  redis-1:
    <<: *node
    environment: { PORT: 6381 }
  redis-2:
    <<: *node
    environment: { PORT: 6382 }
  redis-3:
    <<: *node
    environment: { PORT: 6383 }

  sentinel-1:
    <<: *sentinel
    environment: { PORT: 26379 }
  sentinel-2:
    <<: *sentinel
    environment: { PORT: 26380 }
  sentinel-3:
    <<: *sentinel
    environment: { PORT: 26381 }
