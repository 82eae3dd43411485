# A master, two replicas and three sentinels, for development only: there are no passwords.
#
#   docker compose -f docs/compose.yaml up
#   redis-cli -p 26379 SENTINEL FAILOVER mymaster    # a planned failover
#   docker compose -f docs/compose.yaml kill redis-1 # a crash
#
# All servers share one network namespace. The addresses that they announce (127.0.0.1) therefore work both among
# them and on the host. A test runs the server commands of this file, but not under Docker.
name: switchmaster

x-node: &node
  image: redis:8
  network_mode: service:network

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

  # appendonly: a master that restarts before the failover keeps its writes. Otherwise, its replicas lose them too.
  # repl-diskless-sync-delay: a full sync starts at once, not after five seconds. Never set it to 0 without appendonly.
  # repl-backlog-size: a replica that has missed less than this can catch up without a full sync.
  # There is no restart policy, so that a crashed master stays down until the failover is over.
  redis-1:
    <<: *node
    command: >-
      redis-server --port 6381 --bind 0.0.0.0 --protected-mode no
      --appendonly yes --repl-diskless-sync-delay 0 --repl-backlog-size 64mb
  redis-2:
    <<: *node
    command: >-
      redis-server --port 6382 --bind 0.0.0.0 --protected-mode no --replicaof 127.0.0.1 6381
      --appendonly yes --repl-diskless-sync-delay 0 --repl-backlog-size 64mb
  redis-3:
    <<: *node
    command: >-
      redis-server --port 6383 --bind 0.0.0.0 --protected-mode no --replicaof 127.0.0.1 6381
      --appendonly yes --repl-diskless-sync-delay 0 --repl-backlog-size 64mb

  sentinel-1:
    <<: *sentinel
    environment: { PORT: 26379 }
  sentinel-2:
    <<: *sentinel
    environment: { PORT: 26380 }
  sentinel-3:
    <<: *sentinel
    environment: { PORT: 26381 }
