# One replica of Synod in the place of a Redis: see operate/containers.md#docker-compose.
services:
  redis:
    image: synod:0.9.0
    pull_policy: never # 'docker load' brings the image
    entrypoint:
      - sh
      - -ec
      - |
        printf %s "$$SETTINGS" >"$$SYNOD_CONF"
        # Creates the certificates at the first start, and renews them when they are a year old.
        find certificates/client.pem -mtime -365 2>/dev/null | grep -q . ||
          synod certificates certificates >/dev/null
        exec synod "$$@"
      - synod
    command: [replica, "1"]
    environment:
      SYNOD_CONF: /tmp/synod.conf
      SETTINGS: |
        replicas = [
          { id = 1, host = 127.0.0.1, artery-port = 2551, link-port = 2561, client-port = 6379, announce.host = redis }
        ]
        listen.client-host = 0.0.0.0
        # Only a replica with a certificate can use the ports between replicas.
        tls.certificates = /var/lib/synod/certificates
        # As with the image of Redis, clients need neither TLS nor a password.
        tls.clients = off
        insecure = true
    ports: ["127.0.0.1:6379:6379"]
    volumes: ["synod:/var/lib/synod"]
    # The heap follows this limit. Keys may take 266 MiB.
    mem_limit: 1g
    healthcheck:
      test: [CMD, synod-ready, 127.0.0.1, "6379"]
      interval: 5s
      start_period: 2m
    # A graceful stop writes the state to disk, for at most 25 s.
    stop_grace_period: 40s
    restart: unless-stopped

volumes:
  synod:
