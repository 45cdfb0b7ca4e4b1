ARG BASE=ruby:3.3
FROM ${BASE}
RUN useradd --uid 1000 --create-home rails
WORKDIR /app
COPY Gemfile .
RUN bundle install
COPY . .
USER rails
CMD ["bundle", "exec", "puma", "--port", "3000", "--threads", "16:16"]
