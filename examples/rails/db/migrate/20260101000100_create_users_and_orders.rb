class CreateUsersAndOrders < ActiveRecord::Migration[7.2]
  def change
    create_table :users do |table|
      table.text :name, null: false, index: { unique: true }
      table.text :password_digest, null: false
    end
    create_table :sessions do |table|
      table.references :user, null: false, foreign_key: true
    end
    create_table :orders do |table|
      table.references :user, null: false, foreign_key: true
      table.text :item, null: false
    end
  end
end
