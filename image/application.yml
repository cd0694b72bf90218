# What holds in a container. Settings of yours go to config/application.yml beside this file, and win.
highwater:
  data-dir: /var/lib/highwater/data
management:
  server:
    # The container has addresses of its own.
    address: 0.0.0.0
