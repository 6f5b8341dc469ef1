# Three replicas of Synod on one machine: see operate/containers.md#docker-compose.
name: synod

x-program: &program
  image: synod:0.9.0
  pull_policy: never # 'docker load' brings the image
  entrypoint: [sh, -c, 'printf %s "$$SETTINGS" >"$$SYNOD_CONF" && exec synod "$$@"', synod]
  environment:
    SYNOD_CONF: /tmp/synod.conf
    SETTINGS: |
      # The names replica-N exist only in the network 'replicas', which no client joins.
      replicas = [
        { id = 1, host = replica-1, artery-port = 2551, link-port = 2561, client-port = 6379, announce.host = synod-1 }
        { id = 2, host = replica-2, artery-port = 2551, link-port = 2561, client-port = 6379, announce.host = synod-2 }
        { id = 3, host = replica-3, artery-port = 2551, link-port = 2561, client-port = 6379, announce.host = synod-3 }
      ]
      listen.client-host = 0.0.0.0
      # Only a replica with a certificate can use the ports between replicas.
      tls.certificates = /etc/synod-certificates
      # As with the image of Redis, clients need neither TLS nor a password.
      tls.clients = off
      insecure = true

x-replica: &replica
  <<: *program
  depends_on:
    certificates: { condition: service_completed_successfully }
  # The heap follows this limit. Keys may take 266 MiB.
  mem_limit: 1g
  healthcheck:
    test: [CMD, synod-ready, 127.0.0.1, "6379"]
    interval: 5s
    start_period: 2m
  # A graceful stop writes the state to disk, for at most 25 s.
  stop_grace_period: 40s
  restart: unless-stopped

services:
  # Creates or renews the certificates, and ends. It mounts their volume at /var/lib/synod, since
  # only there a new volume belongs to the user of the image.
  certificates:
    <<: *program
    command: [certificates, /var/lib/synod]
    volumes: ["certificates:/var/lib/synod"]
    network_mode: none
  synod-1:
    <<: *replica
    command: [replica, "1"]
    ports: ["127.0.0.1:7001:6379"]
    volumes: ["synod-1:/var/lib/synod", "certificates:/etc/synod-certificates:ro"]
    networks:
      default: { aliases: [redis] }
      replicas: { aliases: [replica-1] }
  synod-2:
    <<: *replica
    command: [replica, "2"]
    ports: ["127.0.0.1:7002:6379"]
    volumes: ["synod-2:/var/lib/synod", "certificates:/etc/synod-certificates:ro"]
    networks:
      default: { aliases: [redis] }
      replicas: { aliases: [replica-2] }
  synod-3:
    <<: *replica
    command: [replica, "3"]
    ports: ["127.0.0.1:7003:6379"]
    volumes: ["synod-3:/var/lib/synod", "certificates:/etc/synod-certificates:ro"]
    networks:
      default: { aliases: [redis] }
      replicas: { aliases: [replica-3] }

networks:
  replicas: { internal: true }

volumes:
  certificates:
  synod-1:
  synod-2:
  synod-3:
