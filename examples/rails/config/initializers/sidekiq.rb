redis = { url: ENV.fetch("SESSION_URL"), network_timeout: 5, reconnect_attempts: [0.5, 1, 2, 4] }
Sidekiq.configure_server { |config| config.redis = redis }
Sidekiq.configure_client { |config| config.redis = redis }
