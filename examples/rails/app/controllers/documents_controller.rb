class DocumentsController < ActionController::API
  def index
    render json: { documents: Document.order(id: :desc).limit(1000).as_json(only: %i[id words runs]) }
  end

  def create
    document = Document.create!(text: request.raw_post.to_s.dup.force_encoding("UTF-8").scrub)
    CountWordsJob.perform_async(document.id)
    render json: { id: document.id }, status: :accepted
  end
end
