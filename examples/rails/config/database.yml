# Rails merges DATABASE_URL into this. A lost node closes no connection, so the client needs timeouts of its own.
production:
  adapter: postgresql
  pool: 14
  connect_timeout: 3
  tcp_user_timeout: 10000
  keepalives_idle: 5
  keepalives_interval: 2
