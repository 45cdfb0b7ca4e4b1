Rails.application.routes.draw do
  # Does not query the database: a failover must not take every web pod out of service.
  get "up", to: "rails/health#show"
  resources :documents, only: %i[index create]
  resource :session, only: %i[new create]
  resources :orders, only: %i[new create show]
end
