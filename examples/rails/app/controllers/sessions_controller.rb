class SessionsController < ActionController::Base
  layout "application"

  def new
  end

  def create
    user = User.authenticate_by(name: params[:name].to_s, password: params[:password].to_s)
    return redirect_to new_session_path unless user

    reset_session
    session[:login_id] = user.sessions.create!.id
    redirect_to new_order_path
  end
end
