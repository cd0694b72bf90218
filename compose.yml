# The demo, built from source, so that it needs only Docker:
#
#   docker compose up
#   curl -i http://localhost:8080/webhooks/demo -H 'content-type: application/json' -d '{"hello":"world"}'
#
# It prints a link that opens the console. For a server, use compose.server.yml. See docs/guides/docker.md.
name: highwater-demo

services:
  highwater:
    build:
      context: .
      args: {JAR: source}
    environment:
      SPRING_PROFILES_ACTIVE: demo
      # Lets sources made in the console deliver to an application on the host.
      HIGHWATER_EGRESS_STOREDSOURCES_ALLOW: host.docker.internal
      HIGHWATER_MEMORY:
    extra_hosts: ["host.docker.internal:host-gateway"]
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:8081:8081"]
    volumes: ["data:/var/lib/highwater"]
    read_only: true
    tmpfs: [/tmp]
    stop_grace_period: 60s

volumes:
  data:
