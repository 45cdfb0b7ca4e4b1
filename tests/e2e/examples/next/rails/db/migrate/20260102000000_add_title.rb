class AddTitle < ActiveRecord::Migration[7.2]
  def change
    add_column :documents, :title, :text
  end
end
