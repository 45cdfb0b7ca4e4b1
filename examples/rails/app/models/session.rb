# A login is a row, so that the server can end it.
class Session < ActiveRecord::Base
  belongs_to :user
end
