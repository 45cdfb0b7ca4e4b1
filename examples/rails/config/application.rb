require "bundler/setup"
require "rails"
require "active_record/railtie"
require "action_controller/railtie"
require "action_view/railtie"
require "sidekiq"
require "sidekiq/rails"

$stdout.sync = true

module Words
  class Application < Rails::Application
    config.load_defaults 7.2
    config.eager_load = true
    config.enable_reloading = false
    config.logger = ActiveSupport::Logger.new($stdout)
    config.log_level = :info
    config.filter_parameters += %i[password token]
    config.active_record.dump_schema_after_migration = false

    config.force_ssl = true
    # The kubelet checks a pod by HTTP, and would follow the redirect to a port that speaks no TLS.
    config.ssl_options = { redirect: { exclude: ->(request) { request.path == "/up" } } }
  end
end
