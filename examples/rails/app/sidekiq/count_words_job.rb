class CountWordsJob
  include Sidekiq::Job

  def perform(id)
    words = Document.find(id).text.split.size
    Document.where(id: id).update_all(["words = ?, runs = runs + 1", words])
  end
end
