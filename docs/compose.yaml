# A master, two replicas and three sentinels, for development only: there are no passwords.
#
#   docker compose -f docs/compose.yaml up
#   docker compose -f docs/compose.yaml kill redis-1 # a crash
#   redis-cli -p 26379 SENTINEL FAILOVER mymaster    # a planned failover
#
# All servers share one network namespace. The addresses that they announce (127.0.0.1) therefore work both among
# them and on the host. A test runs the server commands of this file, but not under Docker.
name: switchmaster

# Sentinel saves each node's role in redis.conf. A --replicaof flag would reset the role at every start.
# Only the role is kept: the entrypoint loads the image's modules, and Redis exits if the file lists them too.
# appendonly, repl-diskless-sync-delay and repl-backlog-size belong together: see production.md#persistence.
# There is no restart policy, so that a crashed master stays down until the failover is over.
# Removing the master's container can erase the data on all nodes, because the replicas copy a master that returns empty.
x-node: &node
  image: redis:8
  network_mode: service:network
  command:
    - sh
    - -c
    - |
      test -f redis.conf && ROLE=$$(grep ^replicaof redis.conf)
      echo "$$ROLE" > redis.conf
      exec docker-entrypoint.sh redis-server redis.conf --port $$PORT --bind 0.0.0.0 --protected-mode no \
        --appendonly yes --repl-diskless-sync-delay 0 --repl-backlog-size 64mb

# In a restart, the sentinels are up before the nodes, and retry after a second. down-after-milliseconds must outlast that.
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
      sentinel down-after-milliseconds mymaster 3000
      sentinel failover-timeout mymaster 5000
      sentinel parallel-syncs mymaster 50
      EOF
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
    environment: { PORT: 6382, ROLE: replicaof 127.0.0.1 6381 }
  redis-3:
    <<: *node
    environment: { PORT: 6383, ROLE: replicaof 127.0.0.1 6381 }

  sentinel-1:
    <<: *sentinel
    environment: { PORT: 26379 }
  sentinel-2:
    <<: *sentinel
    environment: { PORT: 26380 }
  sentinel-3:
    <<: *sentinel
    environment: { PORT: 26381 }
