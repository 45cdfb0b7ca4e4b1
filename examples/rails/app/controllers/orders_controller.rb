class OrdersController < ActionController::Base
  layout "application"
  before_action :require_login

  def new
  end

  def create
    redirect_to @user.orders.create!(item: params.require(:item))
  end

  def show
    @order = @user.orders.find(params[:id])
  end

  private

  def require_login
    @user = Session.find_by(id: session[:login_id])&.user
    redirect_to new_session_path unless @user
  end
end
