class CreateDocuments < ActiveRecord::Migration[7.2]
  def change
    create_table :documents do |table|
      table.text :text, null: false
      table.integer :words
      table.integer :runs, null: false, default: 0
    end
  end
end
