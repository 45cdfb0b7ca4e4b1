# examples/rails with sessions, forms and a login.
require_relative "config/application"

Rails.application.routes.append do
  root "pages#home"
  %w[login account save notice].each { |name| get name, to: "pages##{name}_page" }
  post "login", to: "pages#sign_in"
end
Rails.application.initialize!

class PagesController < ActionController::Base
  def home
    expires_in 10.minutes, public: true
    render plain: "Welcome "
  end

  def login_page = render(inline: '<%= form_with url: "/login" do %><% end %>')

  def sign_in
    reset_session
    session[:user] = params[:username]
    redirect_to "/account"
  end

  def account_page = session[:user] ? render(plain: "Signed in as #{session[:user]}") : redirect_to("/login")

  def save_page = redirect_to("/notice", notice: "Saved")

  def notice_page = render(plain: flash[:notice].to_s)
end

run Rails.application
